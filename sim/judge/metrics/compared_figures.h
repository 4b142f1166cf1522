#pragma once
// `expect: compare`: a figure of one run held against the same figure of another.

#include "sim/scenario/scenario.h"

#include <cstdint>

namespace brokerscope::sim {

/// `at.least: 5x` as a bound: five times what the other has; five times nothing is something.
/// `factor` is in thousandths.
scenario::Comparison bound_of(scenario::Comparison::Relation relation, std::int64_t factor,
                              std::int64_t theirs);

/// Does `ours` keep every bound of `wanted`, the other run having `theirs`?
bool holds_against(const scenario::Compared& wanted, std::int64_t ours, std::int64_t theirs);

}  // namespace brokerscope::sim
