#pragma once
// The page below a lesson's stage. It has three columns: `lessonText` says or asks something,
// `lessonSide` has the answers, the figures or the challenge, and `lessonButtons` leads on.

#include "sim/language/speech.h"
#include "sim/lessons/model/glossary.h"
#include "sim/lessons/play/player.h"
#include "sim/screen/lesson/lesson_input.h"
#include "sim/screen/page/page.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::ui {

/// What only the front end knows.
struct StepState {
    bool is_practice = false;
    const lesson::Lesson* next = nullptr;  ///< in the student's track
    std::string discussion = {};           ///< for a class; it follows the takeaway
    std::vector<int> votes = {};           ///< of a class, for each answer
    /// While "It cannot be done" is being tested: how far that is, from 0 to 1, and in words.
    std::optional<std::pair<double, std::string>> claim = {};
};

/// `playhead` is the run on the screen, which names the records that the student points at.
Block step_page(const lesson::Screen& screen, const lesson::Cursor& playhead,
                const lesson::Glossary& glossary, const LessonInput& input, const StepState& state,
                const Speech& say);

/// The same columns with nothing but a sentence, such as why there is no lesson yet.
Block step_page(std::string_view notice);

}  // namespace brokerscope::sim::ui
