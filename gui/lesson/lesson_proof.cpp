// "It cannot be done": the lesson's panel has it proved on the worker, and tells how far that is.
// A wrong claim is refuted by playing the lesson's solution.

#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/show_solution.h"
#include "sim/lesson/model/challenge_words.h"
#include "sim/lesson/play/solution.h"

#include <QScopedValueRollback>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

void LessonPanel::stopExploring() {
    if (exploring_ != 0) workspace_.engine().cancel(std::exchange(exploring_, 0));
    note_.explored = -1;
    note_.exploring.clear();
}

namespace {

/// "412 of 1320: crash a node at 6.12 s"
QString words(const lesson::Exploration& so_far, const std::string& language) {
    const sim::scene::Bilingual tried{"Tried {} of {} options: {}", "已尝试 {} / {} 种：{}"};
    const sim::scene::Bilingual at{" at {}", "，{}"};
    std::string text = fmt::format(fmt::runtime(tried.in(language)), so_far.runs, so_far.planned,
                                   lesson::act_words(so_far.trying, language));
    if (so_far.trying_at)
        text += fmt::format(fmt::runtime(at.in(language)),
                            lesson::time_words(*so_far.trying_at - core::Instant{0}));
    return toQt(text);
}

}  // namespace

bool LessonPanel::maySayImpossible() const {
    return player_ && player_->challenge() != nullptr && exploring_ == 0 &&
           player_->phase() == lesson::Phase::trying;
}

void LessonPanel::sayImpossible() {
    if (!maySayImpossible()) return;
    const auto prepared = player_->shared();
    const std::size_t step = explored_step_ = player_->step();
    note_.explored = 0;
    refresh();
    const std::string language = workspace_.language();
    exploring_ = workspace_.engine().post(
        [prepared, step, language](const JobControl& control) {
            if (auto solved = lesson::run_solution(*prepared, step); solved.counterexample)
                return std::pair(std::move(solved), true);
            const auto& attempt = std::get<lesson::Try>(prepared->lesson.steps[step].what);
            const sim::Recording& run = *prepared->runs[prepared->steps[step].run];
            auto found = lesson::explore(
                prepared->lesson, attempt, run, [&](const lesson::Exploration& so_far) {
                    const auto part =
                        static_cast<double>(so_far.runs) /
                        static_cast<double>(std::max<std::uint64_t>(so_far.planned, 1));
                    if (so_far.runs % 8 == 1)
                        control.report(std::min(part, 1.0), words(so_far, language));
                    return control.goOn();
                });
            return std::pair(std::move(found), false);
        },
        [this, step](const std::pair<lesson::Exploration, bool>& result) {
            const auto& [found, is_solution] = result;
            exploring_ = 0;
            stopExploring();
            if (!player_ || player_->step() != step) return refresh();
            if (is_solution && player_->phase() == lesson::Phase::trying) {
                solution_ = found.counterexample;
                const QScopedValueRollback moving(moving_, true);
                branchToSolution(workspace_, *player_, solution_);
            }
            player_->said_impossible(found);
            changed();
        });
}

}  // namespace brokerscope::gui
