#pragma once
// What the stage shows at a step. It follows from the step's `show`, `focus` and `until`, and never
// from its words.

#include "sim/lessons/model/lesson.h"
#include "sim/picture/stage/options.h"

namespace brokerscope::sim::lesson {

/// While the step `is_asking`, the stage names no causes: they could be the answer.
stage::Options staging_of(const Lesson& lesson, std::size_t step, bool is_asking);

/// The choice between a commit before and after the work, which swaps two lines of a consumer's
/// code. Null if the challenge does not offer it.
const SettingChoice* order_of_lines(const Try& challenge);

}  // namespace brokerscope::sim::lesson
