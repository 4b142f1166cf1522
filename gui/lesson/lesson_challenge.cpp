// How a lesson's panel serves a challenge: what may be done, the run that comes of it, its film.

#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/show_solution.h"
#include "sim/teach/lesson/play/solution.h"
#include "sim/teach/lesson/play/steering.h"

#include <QScopedValueRollback>

#include <utility>

namespace brokerscope::gui {

using lesson::Phase;

/// A class has said what it would do: now it sees one way that works.
bool LessonPanel::showSolution() {
    const lesson::Try* challenge = player_ ? player_->challenge() : nullptr;
    const std::size_t step = player_ ? player_->step() : 0;
    if (challenge == nullptr || player_->records()[step].attempts > 0 || solved_step_ == step ||
        !challenge->impossible.empty())
        return false;
    solved_step_ = step;
    workspace_.engine().post(
        [prepared = player_->shared(), step](const JobControl&) {
            return lesson::run_solution(*prepared, step).counterexample;
        },
        [this, step](const RecordingPtr& made) {
            if (!player_ || player_->step() != step || player_->phase() != Phase::trying) return;
            if (made == nullptr)
                return Q_EMIT failed(
                    workspace_.say({"The lesson's solution does not reach the goal in this run.",
                                    "这一课的解法在本次运行中达不到目标。"}));
            solution_ = made;
            {
                const QScopedValueRollback moving(moving_, true);
                branchToSolution(workspace_, *player_, made);
            }
            changed();
        });
    return true;
}

void LessonPanel::changeSettings() {
    const lesson::Try* challenge = player_ ? player_->challenge() : nullptr;
    if (challenge == nullptr) return;
    const std::vector<std::string> sets = view_->chosenSettings();
    if (sets.empty()) {
        player_->return_to_lesson();
        return changed();
    }
    const auto prepared = player_->shared();
    const std::size_t step = player_->step();
    workspace_.engine().post(
        [prepared, step, sets](const JobControl& control) -> Answer<RecordingPtr> {
            const auto& attempt = std::get<lesson::Try>(prepared->lesson.steps[step].what);
            auto story = lesson::with_settings(prepared->lesson, attempt, sets);
            if (!story) return std::unexpected(toQt(story.error()));
            return sim::Recording::make(std::move(*story), {}, control.asker());
        },
        [this, step, sets](Answer<RecordingPtr> made) {
            if (!player_ || player_->step() != step || workspace_.playback() == nullptr) return;
            if (!made) return Q_EMIT failed(made.error());
            if (*made == nullptr) return;
            player_->choose_settings(sets);
            // Another past, too: it is seen from its beginning.
            workspace_.playback()->toStart();
            workspace_.addBranch(std::move(*made), branchName(), "set");
        });
}

sim::scenario::Text LessonPanel::refusal(std::string_view act, std::string_view entity) const {
    const Playback* playback = workspace_.playback();
    if (!player_ || playback == nullptr) return {};
    return lesson::refusal_of(*player_, *playback, act, entity);
}

}  // namespace brokerscope::gui
