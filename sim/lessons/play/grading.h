#pragma once
// Grades labs and quizzes by replaying the students' moves and choices against the teacher's own
// files. No result that a submission claims earns anything.

#include "sim/lessons/play/marks.h"

namespace brokerscope::sim::lesson {

/// Fills in `Mark::labs`, on all cores. False: it was interrupted.
bool grade_labs(std::vector<Mark>& marks, const std::vector<const Lesson*>& labs,
                const Glossary& glossary, std::string_view language, const OnProgress& go_on);

/// Replaces what `Mark::answers` claims about each question and challenge with the result of its
/// choice or its moves, and counts again. False: it was interrupted.
bool grade_quizzes(std::vector<Mark>& marks, const Library& library, const OnProgress& go_on);

}  // namespace brokerscope::sim::lesson
