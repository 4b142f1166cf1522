#pragma once
// What a step is about, and so what must be in sight: the things of its `focus`, else the nodes
// that the lesson is about. A frame round a thing points at it; no frame may point at the answer.

#include "sim/lessons/model/prepared_lesson.h"

#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

struct Subject {
    std::vector<std::string> pointed_at;  ///< ids of entities that are framed
    std::vector<std::string> kept;        ///< of those that are only in sight
};

/// `asking`: the question of the step waits for its answer.
Subject subject_of(const PreparedLesson& prepared, std::size_t step, bool asking,
                   const Cursor& cursor);

}  // namespace brokerscope::sim::lesson
