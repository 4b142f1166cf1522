#pragma once
// Stalls: times in which something had work and made no progress.

#include "core/trace/event_sink.h"
#include "sim/judge/trace/trace_store.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::cause {

struct Stall {
    enum class Subject : std::uint8_t {
        group,      ///< committed records were waiting, and no member processed one
        consumer,   ///< the same for a consumer without a group
        producer,   ///< it had unacknowledged records, and none was acknowledged
        partition,  ///< records were waiting to be committed, and the high watermark did not move
    };
    Subject subject = Subject::group;
    std::string name;  ///< of the group, client or partition
    /// `orders/0`: where the work was. Empty for a producer that was blocked in send().
    std::string partition;
    core::Instant from, to;
    trace::EventId first = trace::no_event;  ///< the last progress, or the arrival of work
    trace::EventId last = trace::no_event;   ///< the event that ended the stall
    bool recovered = false;  ///< progress ended it; false: the work was dropped, or the run ended

    bool is_endless = false;  ///< it lasted until the end of the run
    /// ListOffsets requests that a real client has meanwhile sent to a former leader.
    std::int64_t lookups = 0;
    std::string former_leader = {};

    core::Duration length() const { return to - from; }
};

/// Finds the longest stall of every group, consumer, producer and partition in a stream of events.
class StallFinder final : public trace::EventSink {
public:
    /// `scenario` outlives the finder.
    explicit StallFinder(const scenario::Scenario& scenario);
    ~StallFinder() override;
    /// Call before the first event. `names` outlives the finder, and may still grow.
    void set_names(const trace::NameTable& names);
    void on_event(const trace::Event& event) override;
    /// One stall per subject, longest first.
    std::vector<Stall> stalls() const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::sim::cause
