#pragma once
// A challenge's own solution, run so that it can be shown: on request, or to refute a wrong
// "It cannot be done".

#include "sim/lessons/challenge/exploration.h"
#include "sim/lessons/model/prepared_lesson.h"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// The solution of the challenge at `step` as a counterexample, with its actions. There is no
/// counterexample if the challenge has no solution, or if the solution misses the goal in this run.
Exploration run_solution(const PreparedLesson& prepared, std::size_t step);

/// When the first action of that solution takes effect in its run; time 0 if it only changes
/// settings.
core::Instant solution_acts_at(const PreparedLesson& prepared, std::size_t step,
                               const Recording& solution);

struct TestedClaim {
    Exploration found;
    bool is_solution = false;  ///< the counterexample is the lesson's own solution
};

/// Tests "It cannot be done": by the lesson's solution, or else by trying every allowed action.
/// `go_on` gets the share that is done and, now and then, the same in words; false ends the search.
TestedClaim test_claim(const PreparedLesson& prepared, std::size_t step, std::string_view language,
                       const std::function<bool(double, const std::string&)>& go_on);

}  // namespace brokerscope::sim::lesson
