#pragma once
// Which parts of its machine a node uses. A fault on any other part cannot affect the node, so it
// must not count as having had an effect.

#include "sim/scenario/scenario.h"

#include <string_view>

namespace brokerscope::sim {

/// A real client uses none of them: it runs on a real machine.
struct UsedParts {
    bool cpu = false;  ///< some of its work takes time
    bool disk = false;
    bool wall_clock = false;
    bool timers = false;
};

UsedParts parts_used_by(const scenario::Scenario& scenario, std::string_view node);

}  // namespace brokerscope::sim
