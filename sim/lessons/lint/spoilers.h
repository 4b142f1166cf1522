#pragma once
// A question asks for a prediction, so the picture must not show its answer when it is asked.

#include "sim/lessons/model/prepared_lesson.h"

#include <cstddef>
#include <string>

namespace brokerscope::sim::lesson {

/// How the picture gives away the answer to the question of this step; empty if it does not.
std::string spoiler_in(const PreparedLesson& prepared, std::size_t step);

}  // namespace brokerscope::sim::lesson
