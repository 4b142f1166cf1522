#pragma once
// Judges one rerun with a change against the original run. Internal to this module.

#include "sim/experiment/remedy/preventions.h"

namespace brokerscope::sim::cause {

Attempt judge_attempt(Change change, const Harm& harm, const NeededFaults& needed,
                      const Outcome& before, const scenario::Scenario& changed,
                      const Outcome& after);

/// Whether the change lost records that the original run did not lose, or broke an invariant.
bool causes_loss(const Attempt& attempt);

}  // namespace brokerscope::sim::cause
