#pragma once
// One lesson of a scenario file made into a `Lesson`: what dangles or contradicts itself is told,
// what is merely malformed the validation of the file has told.

#include "sim/lessons/model/lesson.h"
#include "sim/scenario/read/readers.h"

#include <functional>
#include <string>

namespace brokerscope::sim::lesson {

/// The file's scenario in a variant (empty: the story), for names that only this one has. Of a
/// variant that is not there, the story.
using VariantOf = std::function<const scenario::Scenario&(const std::string&)>;

Lesson read_lesson(const scenario::ShapedValue& view, const scenario::Scenario& scenario,
                   const VariantOf& variant_of, scenario::Diagnostics& diagnostics);

}  // namespace brokerscope::sim::lesson
