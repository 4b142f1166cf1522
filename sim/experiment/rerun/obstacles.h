#pragma once
// What the subject of a stall is waiting for at one moment. Internal to this module.

#include "sim/experiment/rerun/situation.h"
#include "sim/experiment/rerun/stalls.h"

#include <functional>

namespace brokerscope::sim::cause {

/// The result reads `now` whenever it is called with the current time. All arguments outlive it.
std::function<std::vector<Wait>(core::Instant)> obstacles_of(const Stall& stall, Situation& now,
                                                             const scenario::Scenario& scenario);

}  // namespace brokerscope::sim::cause
