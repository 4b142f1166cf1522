#pragma once
// Words of a lesson, held against what stands on the screen beside them: what the window says by
// itself is not said again, and nobody is sent to a picture that is not there.

#include "sim/lessons/publish/page.h"

#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

/// What misleads in the texts of step `at`; `page`: the lesson in one language.
std::vector<std::string> misleading_in(const PreparedLesson& prepared, const LessonPage& page,
                                       std::size_t at);

/// A technical term that the English has and the Chinese paraphrases; empty if there is none.
std::string untranslated_term(const Text& text);

/// Names of `look`, `chart` and goals that a student would read as they stand in the file.
std::vector<std::string> figures_without_words(const Step& step);

}  // namespace brokerscope::sim::lesson
