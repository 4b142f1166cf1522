// How a lesson's panel serves a challenge: what may be done, the run that comes of it, its film.

#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/show_solution.h"
#include "sim/lesson/play/solution.h"

#include <QScopedValueRollback>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

using lesson::Phase;

/// First what the act does, as it happens; then quickly to what comes of it.
void LessonPanel::playAct(const Position& end) {
    Playback& playback = *workspace_.playback();
    const auto& edits = playback.recording().edits();
    core::Instant seen = playback.start();
    if (!edits.empty()) seen = std::get<scenario::AtInstant>(edits.back().trigger).at;
    if (workspace_.sharedRecording() == solution_)
        seen = lesson::solution_acts_at(player_->prepared(), player_->step(), *solution_);
    seen = seen + 3 * playback.hop();
    if (playback.time() >= seen || seen >= end.time) return playback.playTo(end, express_pace);
    sim::TraceReader reader(playback.recording().store());
    const std::size_t behind = reader.lower_bound(seen + core::nanoseconds(1));
    playback.playTo({behind == 0 ? trace::no_event : reader.at(behind - 1).id, seen}, 1);
}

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
    const lesson::Try* challenge = player_ ? player_->challenge() : nullptr;
    if (challenge == nullptr || player_->phase() != Phase::trying) return {};
    if (std::ranges::find(challenge->allowed, act) == challenge->allowed.end())
        return {{{"en", "Not allowed in this challenge."}, {"zh", "本次挑战不允许。"}}};
    const Playback* playback = workspace_.playback();
    if (playback != nullptr && !lesson::may_strike(*challenge, entity, playback->view())) {
        const std::string there = fmt::format("{}", fmt::join(challenge->on, ", "));
        return {{{"en", fmt::format("This challenge allows actions only on {}.", there)},
                 {"zh", fmt::format("本次挑战只允许作用于 {}。", there)}}};
    }
    if (playback == nullptr || player_->acts_done(playback->time()) < challenge->acts_max)
        return {};
    if (challenge->acts_max == 1)
        return {{{"en", "You have used your one action. Press Ctrl+Z to undo it."},
                 {"zh", "唯一的一次操作已经用掉。按 Ctrl+Z 撤销。"}}};
    return {
        {{"en", fmt::format("You have used all {} actions. Press Ctrl+Z to undo the last one.",
                            challenge->acts_max)},
         {"zh", fmt::format("{} 次操作已经用完。按 Ctrl+Z 撤销最后一次。", challenge->acts_max)}}};
}

}  // namespace brokerscope::gui
