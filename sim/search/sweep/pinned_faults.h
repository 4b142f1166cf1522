#pragma once
// Replaces a random or repeating fault by what it did in one run. Internal to this folder.
//
// Removing anything from a scenario shifts its random draws, and a repeating fault cannot lose a
// single strike. Separate faults with fixed times and named nodes can be removed one by one.

#include "sim/scenario/scenario.h"

#include <cstddef>
#include <optional>

namespace brokerscope::sim {

/// Whether the fault can fire more than once, or draws its time, action, nodes or duration.
bool is_random_or_repeating(const scenario::Fault& fault);

/// Runs `scenario` and returns it with one fault for each firing of `faults[index]`. Times are
/// rounded down to multiples of `resolution`. Returns nothing if there are too many firings for a
/// scenario file.
std::optional<scenario::Scenario> with_fault_pinned(scenario::Scenario scenario, std::size_t index,
                                                    core::Duration resolution);

}  // namespace brokerscope::sim
