#pragma once
// What was done to a run from outside, done again: each act at its stamp (virtual time, step), so
// that a run with the same acts is the same run. An act without a step is the first thing of its
// instant.

#include "sim/scenario/scenario.h"
#include "sim/world/node/world.h"

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// A person's edit, or what a program from outside did.
struct OuterAct {
    scenario::AtInstant at;
    std::function<void()> act;
};

class Edits {
public:
    /// `acts` are in order. `world` outlives it.
    Edits(World& world, std::vector<OuterAct> acts);

    /// Gives those their turn that come before the next input. Time does not go beyond `until`.
    void apply_due(core::Instant until = core::Instant::never());
    /// The first act whose step has gone by without it; empty if none.
    const std::string& stale() const { return stale_; }

private:
    World& world_;
    const std::vector<OuterAct> acts_;
    std::size_t next_ = 0;
    std::string stale_;
};

}  // namespace brokerscope::sim
