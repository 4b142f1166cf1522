#pragma once
// How the scenario that a sandbox has written is known, on the screen and as a saved file.

#include "sim/scenario/scenario.h"

namespace brokerscope::sim {

/// It lasts this much longer than the user has played it, to end the user's faults.
inline constexpr core::Duration sandbox_tail = core::seconds(5);

inline bool is_sandbox(const scenario::Scenario& story) { return story.id == "sandbox"; }

/// What happens later is no part of what the user has seen.
inline core::Instant played_until(const scenario::Scenario& story) {
    return is_sandbox(story) ? core::Instant{} + (story.duration - sandbox_tail)
                             : core::Instant::never();
}

}  // namespace brokerscope::sim
