#pragma once
// How the results of a trial differ from those of the run without faults.

#include "sim/crash_test/outcome.h"

#include <cstddef>
#include <expected>
#include <vector>

namespace brokerscope::sim::crash_test {

struct Difference {
    ResultCheck check;
    std::size_t expected = 0;  ///< items in the reference
    /// An item is listed once for each copy that is missing or too many.
    Items missing = {};
    /// These two stay empty for at-least-once.
    Items duplicated = {};
    Items unexpected = {};

    bool has_surplus() const { return !duplicated.empty() || !unexpected.empty(); }
    bool is_empty() const { return missing.empty() && !has_surplus(); }
};

/// The order of the items does not matter.
Difference compare(const ResultCheck& check, const Items& reference, const Items& found);

/// What two runs without faults must both leave behind. They differ if an item is in only one of
/// them, or, for exactly-once, in one more often. The error lists those of `first` as missing.
std::expected<Items, Difference> agree(const ResultCheck& check, const Items& first,
                                       const Items& second);

}  // namespace brokerscope::sim::crash_test
