// "It cannot be done": the lesson's panel has it proved on the worker, and tells how far that is.
// A wrong claim is refuted by playing the lesson's solution.

#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/show_solution.h"
#include "sim/teach/lesson/play/solution.h"

#include <QScopedValueRollback>

#include <utility>

namespace brokerscope::gui {

void LessonPanel::stopExploring() {
    if (exploring_ != 0) workspace_.engine().cancel(std::exchange(exploring_, 0));
    note_.explored = -1;
    note_.exploring.clear();
}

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
            return lesson::test_claim(*prepared, step, language,
                                      [&](double part, const std::string& words) {
                                          if (!words.empty()) control.report(part, toQt(words));
                                          return control.goOn();
                                      });
        },
        [this, step](const lesson::TestedClaim& result) {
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
