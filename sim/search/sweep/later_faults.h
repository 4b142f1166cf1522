#pragma once
// Lets the last faults of a storm do their harm without the first. Internal to this folder.
//
// An early fault that has no part in a failure often cannot just be removed. It decided which
// broker leads when the later faults hit, and how many events their triggers had to count.

#include "sim/scenario/scenario.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// A fault that fires once, and when its trigger was due in a run.
struct TimedFault {
    std::size_t position = 0;  ///< in `Scenario::faults`
    core::Instant time;
};

/// Runs `scenario`, and returns the faults that were triggered, earliest first. Returns none if
/// a fault can fire twice, or draws its time or nodes.
std::vector<TimedFault> time_faults(const scenario::Scenario& scenario);

/// Which faults are removed, and how the rest are adapted to that.
struct FaultRemoval {
    std::size_t first = 0;  ///< in the order of time
    std::size_t count = 0;
    /// The faults after the removed ones hit broker `brokers[i]` instead of broker `i`.
    std::vector<std::size_t> brokers;
    /// A fault keeps its event. Otherwise it gets a time, unless it acts on a message.
    bool keeps_events = false;
};

/// Removals from `faults` faults, the largest first.
std::vector<FaultRemoval> removals_of(std::size_t faults, std::size_t brokers, bool keeps_events);

/// The remaining faults fire at about the same times as before. Returns nothing if one of them
/// cannot. It runs the scenario, up to `inputs_max` inputs each time.
std::optional<scenario::Scenario> after_removal(scenario::Scenario scenario,
                                                const std::vector<TimedFault>& faults,
                                                const FaultRemoval& removal,
                                                std::uint64_t inputs_max);

}  // namespace brokerscope::sim
