#pragma once
// The conditions under which `clock.forward` has the same effect as waiting.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/scenario.h"

namespace brokerscope::sim::scenario {

/// Reports each `clock.forward` in the scenario's faults that cannot have that effect.
void check_clock_forwards(const Scenario& scenario, Diagnostics& diagnostics);

/// The most that the scenario's faults move the wall clocks forward.
core::Duration most_time_skipped(const Scenario& scenario);

}  // namespace brokerscope::sim::scenario
