#pragma once
// The rule for a course: no lesson comes before one that it needs.

#include "sim/lessons/model/load.h"

namespace brokerscope::sim::lesson {

/// A sentence for each track, and for the whole course, in which `lesson` comes too early.
std::vector<std::string> unmet_needs(const Lesson& lesson, const Library& library);

}  // namespace brokerscope::sim::lesson
