#pragma once
// What was done to a run from outside, done again. Each act is the first thing of its instant, as
// it was then, so that a run with the same acts is the same run.

#include "sim/world/node/world.h"

#include <cstddef>
#include <functional>
#include <vector>

namespace brokerscope::sim {

/// A person's edit, or what a program from outside did.
struct OuterAct {
    core::Instant at;
    std::function<void()> act;
};

class Edits {
public:
    /// `world` outlives it.
    Edits(World& world, std::vector<OuterAct> acts);

private:
    /// One at a time, since a recording can have millions.
    void schedule(std::size_t index);

    World& world_;
    std::vector<OuterAct> acts_;
};

}  // namespace brokerscope::sim
