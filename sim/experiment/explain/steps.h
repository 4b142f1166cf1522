#pragma once
// The steps of a slice, and how they are cut down to a story that a person can read.

#include "sim/experiment/explain/explanation.h"
#include "sim/experiment/explain/words.h"

#include <vector>

namespace brokerscope::sim::narrative {

struct Step {
    Place place = 0;
    Sentence sentence;  ///< without its final period
    /// Steps in which these four are equal repeat each other.
    Message message = Message::step_sent;
    trace::Name node;
    std::size_t record = SIZE_MAX;  ///< SIZE_MAX: the step is about the surroundings
    std::string variety;

    bool decisive = false;  ///< a fact refers to it
    bool needed = false;    ///< a needed fault caused it directly
    bool lasting = false;   ///< it sets up a state, so it also matters before the story starts
};

/// Sorts the steps, drops surroundings from before `from` and after the last step that matters,
/// and folds repetitions. `until` keeps the surroundings up to there.
std::vector<Step> condense(std::vector<Step> steps, Place from, Place until, const Words& words);

}  // namespace brokerscope::sim::narrative
