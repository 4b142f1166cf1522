#pragma once
// A group of the classic protocol with its clients and a log that stores when it is told to: what
// stories and the random test drive.

#include "core/group/classic/classic_group.h"
#include "core/protocol/groups/consumer_protocol.h"

#include <fmt/format.h>

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace brokerscope::tests {

/// Hands events on as they are emitted.
class ToldTracer final : public core::Tracer {
public:
    explicit ToldTracer(std::function<void(const core::trace::Payload&)> tell = {})
        : tell_(std::move(tell)) {}
    void emit(const core::trace::Payload& payload) override {
        if (tell_) tell_(payload);
    }
    core::trace::Name intern(std::string_view text) override { return names_.intern(text); }
    const core::trace::NameTable& names() const { return names_; }

private:
    std::function<void(const core::trace::Payload&)> tell_;
    core::trace::NameTable names_;
};

inline std::vector<std::string> split(const std::string& text, char separator) {
    std::vector<std::string> parts;
    std::istringstream in(text);
    for (std::string part; std::getline(in, part, separator);) parts.push_back(part);
    return parts;
}

/// `orders/0,orders/2` as an assignment's bytes.
inline core::SharedBytes assignment_of(const std::string& partitions) {
    std::vector<core::TopicPartition> assigned;
    for (const std::string& partition : split(partitions, ',')) {
        const std::size_t slash = partition.find('/');
        assigned.push_back({partition.substr(0, slash), std::stoi(partition.substr(slash + 1))});
    }
    return core::SharedBytes(
        core::encode_assignment({.assigned_partitions = core::by_topic(std::move(assigned))}));
}
inline std::string text_of(const core::SharedBytes& assignment) {
    std::string text;
    for (const auto& [topic, index] :
         core::one_by_one(core::decode_assignment(assignment)->assigned_partitions))
        text += fmt::format(" {}/{}", topic, index);
    return text.empty() ? " nothing" : text;
}

inline core::SharedBytes subscription_to(const std::string& topics) {
    return core::SharedBytes(core::encode_subscription({.topics = split(topics, ',')}));
}

}  // namespace brokerscope::tests
