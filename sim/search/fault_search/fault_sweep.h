#pragma once
// A fault search as a sweep, where a run fails by its verdict: `sweep --faults`.

#include "sim/search/fault_search/search_space.h"
#include "sim/search/sweep/shrink.h"
#include "sim/search/sweep/sweep.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>

namespace brokerscope::sim {

SweptScenario swept_with_faults(const std::shared_ptr<const SearchSpace>& space, std::string name,
                                std::string replay);

/// Makes `shrink` keep the configuration, and the limits of the scenario's `fault_models`.
ShrinkOptions within_fault_models(ShrinkOptions options);

/// Shrinks the first run of a finding while it fails in the same way and, if that is known, for
/// the same cause. Returns the file's text.
std::expected<std::string, std::string> shrink_finding(
    const SearchSpace& space, const FoundCause& found, int workers,
    const std::function<bool(std::uint64_t runs)>& go_on);

}  // namespace brokerscope::sim
