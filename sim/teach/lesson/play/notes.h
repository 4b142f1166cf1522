#pragma once
// What the strips below a lesson's pictures show in each phase of a step. They cover only what has
// happened up to the picture above them, so they cannot give an answer away.

#include "sim/teach/lesson/play/player.h"
#include "sim/tell/scene/stop_notes.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// Where the player stands.
struct NotesPlace {
    const PreparedLesson& prepared;
    std::size_t step = 0;  ///< after the last step: the last one
    Phase phase = Phase::told;
    Target target;
    bool is_yours = false;                ///< `target.recording` is a run of the student's
    const Judged* judged = nullptr;       ///< of that run, once its result is shown
    std::span<const std::string> sets{};  ///< the settings that it changes, as `PATH=VALUE`
};

/// Sets `notes_below` and `notes_beside`, and adds the records that the step's text names to
/// `kept`.
void fill_notes(Screen& screen, const NotesPlace& place, const Glossary& glossary,
                std::string_view language);

/// A question that no run decides: it has no stop and no chart, and its answers are fixed.
bool is_conceptual(const Step& step);

}  // namespace brokerscope::sim::lesson
