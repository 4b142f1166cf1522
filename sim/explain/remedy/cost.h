#pragma once
// What a change costs in normal operation. The run that is explained cannot say: its latencies are
// those of a producer that is starting, or that waits for a fault to end.

#include "sim/explain/rerun/lab.h"
#include "sim/explain/rerun/setting.h"

namespace brokerscope::sim::cause {

/// The median time to the acknowledgment, over the records that have one in both runs. It is that
/// of the producer that the change slows most, because busier ones would hide it.
struct Cost {
    core::Duration before, after;
    bool is_significant() const {
        return after - before >= std::max(before / 5, core::microseconds(500));
    }
};

/// Compares two reruns that have no faults, and that send only after `warm_up`.
std::optional<Cost> cost_of(Lab& lab, const ScenarioSettings& settings, const Options& change);

}  // namespace brokerscope::sim::cause
