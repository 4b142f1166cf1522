#pragma once
// What the sentences of all event families share. For event_sentence.cpp only.

#include "sim/judge/trace/batch_identity.h"
#include "sim/language/plural.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/sentences/event_sentence.h"

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim::scene {

/// A pattern may number its values to reorder them, and need not use them all.
struct SentenceWriter {
    const trace::Event& event;
    const Teller& teller;
    Speech say{teller.language};

    std::string_view name(trace::Name known) const { return teller.names.text(known); }
    std::string node() const { return std::string(name(event.node)); }
    std::string in(trace::Partition partition) const {
        return fmt::format("{}/{}", name(partition.topic), partition.index);
    }
    std::string broker(core::BrokerId id) const {
        if (id == core::no_broker) return say("no broker");
        return fmt::format("broker-{}", id.value);
    }
    std::string brokers(const trace::BrokerList& list) const {
        std::string text;
        for (const std::int32_t id : list.view())
            text += (text.empty() ? "" : ", ") + std::to_string(id);
        return "[" + text + "]";
    }
    /// `at` offsets: one number, or from–to.
    static std::string span(core::Offset from, std::int64_t count) {
        if (count <= 1) return std::to_string(from.value);
        return fmt::format("{}–{}", from.value, from.value + count - 1);
    }
    /// Records of the event's batch.
    std::string records(std::int32_t first, std::int32_t count) const {
        std::string text = records_of(identity_of(teller.index, event), first, count, teller);
        if (!text.empty()) return text;
        return count == 1 ? say("1 record") : say("{} records", count);
    }
    std::string own(trace::RecordNumber first, std::int32_t count) const {
        const std::string client = node();
        if (count <= 1) return fmt::format("{}/{}", client, first.value);
        return fmt::format("{}/{}–{}", client, first.value, first.value + count - 1);
    }
};

}  // namespace brokerscope::sim::scene
