#pragma once
// Grades labs by replaying the students' moves against the teacher's own files.
// No result that a submission claims is read.

#include "sim/teach/lesson/play/marks.h"

namespace brokerscope::sim::lesson {

/// Fills in `Mark::labs`, on all cores. False: it was interrupted.
bool grade_labs(std::vector<Mark>& marks, const std::vector<const Lesson*>& labs,
                const Glossary& glossary, std::string_view language, const OnProgress& go_on);

}  // namespace brokerscope::sim::lesson
