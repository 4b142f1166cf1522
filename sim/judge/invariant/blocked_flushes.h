#pragma once
// Recognizes a `log.flushed` that may not have reached the disk. The events of an input are
// recorded when it starts, so a broker reports a flush even if a stalled disk then blocks it.

#include "core/trace/events.h"

#include <cstdint>
#include <set>

namespace brokerscope::sim {

namespace trace = core::trace;

class BlockedFlushes {
public:
    explicit BlockedFlushes(const trace::NameTable& names) : names_(names) {}

    /// True for a flush during a `disk.stall`, unless the log's own disk has just completed a sync.
    bool on_event(const trace::Event& event);

private:
    struct Sync {
        trace::Name node;
        trace::EventId cause = trace::no_event;
        trace::Name file;
    };

    const trace::NameTable& names_;
    std::set<trace::EventId> stalls_;  ///< the `fault.fired` of each active one
    Sync last_sync_;
};

}  // namespace brokerscope::sim
