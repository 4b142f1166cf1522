#pragma once
// Reads the `target` of `fault.fired`: `leader(orders/0), broker-2`, or `broker-1 | broker-3` for
// the sides of a network fault.

#include "sim/scenario/values.h"

#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// The nodes and roles of each side, without anything else that the target names.
std::vector<scenario::NodeRefs> sides_of(std::string_view target);

/// `refs` as side number `side` of the target has them: each `any(...)` is the node that was drawn.
scenario::NodeRefs as_drawn(const scenario::NodeRefs& refs, std::string_view target,
                            std::size_t side = 0);

}  // namespace brokerscope::sim
