#pragma once
// Answers that a student has saved on another device.

#include "sim/lessons/play/progress.h"

namespace brokerscope::sim::lesson {

/// Whether the text is an answer file of any version, damaged or not, and no scenario.
bool is_answer_file(std::string_view text);

/// `own` with what the answer file `text` adds. What `own` has answered or revealed stays, because
/// an answer counts at first sight. An error is one line.
std::expected<Progress, std::string> with_saved_answers(Progress own, std::string_view text,
                                                        std::string_view language);

/// Equal for IDs that a person would take for the same: without regard to case, the width of
/// letters and digits, how an accent is encoded, and surrounding or invisible spaces. A lab's
/// variant does not depend on it, so that stored answers keep theirs.
std::string comparable_student_id(std::string_view typed);

}  // namespace brokerscope::sim::lesson
