#pragma once
// A challenge's own solution, run so that it can be shown: on request, or to refute a wrong
// "It cannot be done".

#include "sim/lesson/challenge/exploration.h"
#include "sim/lesson/model/prepared_lesson.h"

#include <cstddef>

namespace brokerscope::sim::lesson {

/// The solution of the challenge at `step` as a counterexample, with its actions. There is no
/// counterexample if the challenge has no solution, or if the solution misses the goal in this run.
Exploration run_solution(const PreparedLesson& prepared, std::size_t step);

/// When the first action of that solution takes effect in its run; time 0 if it only changes
/// settings.
core::Instant solution_acts_at(const PreparedLesson& prepared, std::size_t step,
                               const Recording& solution);

}  // namespace brokerscope::sim::lesson
