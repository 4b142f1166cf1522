#pragma once
// A run whose virtual time stands still, because faults or timers cause each other without delay.

#include "sim/events/fault_row.h"
#include "sim/scenario/scenario.h"
#include "sim/world/node/world.h"

#include <span>

namespace brokerscope::sim {

/// Far more than a scenario needs even if all its records are handled at once.
StepLimit step_limit_of(const scenario::Scenario& scenario);

/// Names the fault or the timers. Pre: `world` is stuck.
std::string describe_standstill(const scenario::Scenario& scenario, const World& world,
                                std::span<const FaultRow> faults);

}  // namespace brokerscope::sim
