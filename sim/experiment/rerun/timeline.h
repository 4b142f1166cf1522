#pragma once
// When each sort of step happened in a rerun. A rerun can harm the same record as the original run
// in another way; its timeline shows whether it also takes the same steps.

#include "core/trace/event_sink.h"

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace brokerscope::sim::cause {

/// An event without the details that any change of timing alters, such as offsets, epochs and which
/// instance of a client or which broker it happened on.
struct Milestone {
    core::Instant time;
    std::string what;  ///< the event type, the node's family, the topic, the error and the reason
};

/// Nothing for an event of the network or of a fault itself.
std::optional<Milestone> milestone_of(const trace::Event& event, const trace::NameTable& names);

class Timeline {
public:
    /// Whether such a step happened at any time.
    bool has(const Milestone& step) const { return times_.contains(step.what); }
    /// Whether such steps happened about as far apart as these, at any time.
    bool has_sequence(const std::vector<Milestone>& steps) const;

private:
    friend class TimelineRecorder;
    std::map<std::string, std::vector<core::Instant>> times_;
};

class TimelineRecorder {
public:
    void on_event(const trace::Event& event);
    Timeline finish(const trace::NameTable& names) &&;

    /// The event type, the node, the topic, the error and the reason.
    using Key =
        std::tuple<std::size_t, trace::Name, trace::Name, core::ErrorCode, trace::Name, int>;

private:
    std::map<Key, std::vector<core::Instant>> times_;
};

}  // namespace brokerscope::sim::cause
