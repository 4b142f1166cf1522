// Connects the lesson controller to the workspace, its branches and its worker. See lesson_panel.h.
#include "gui/lesson/lesson_panel.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::gui {

void LessonPanel::show_run(const Run& run, bool forgets) {
    const std::vector<Branch>& branches = workspace_.branches();
    const auto known = std::ranges::find(branches, run, &Branch::recording);
    const bool is_shown = workspace_.sharedRecording() == run;
    if (known == branches.end() || (forgets && branches.size() > 1)) {
        const Position position = is_shown ? workspace_.playback()->position() : Position{};
        workspace_.open(run, player_->lesson().id);
        if (is_shown) workspace_.playback()->seek(position);
    } else if (!is_shown) {
        workspace_.goToBranch(static_cast<int>(known - branches.begin()));
    }
}

void LessonPanel::add_branch(const Run& run, bool is_solution) {
    if (is_solution)
        workspace_.addBranch(run, fromQt(workspace_.say("a solution")), "solution");
    else
        workspace_.addBranch(run, branchName(), "set");
}

void LessonPanel::start_work(Work work) {
    working_ = workspace_.engine().post(
        [job = std::move(work)](const JobControl& control) {
            return job([&](double part, const std::string& words) {
                if (!words.empty()) control.report(part, toQt(words));
                return control.goOn();
            });
        },
        [this](const std::function<void()>& finish) {
            working_ = 0;
            finish();
        });
}

void LessonPanel::cancel_work() {
    if (working_ != 0) workspace_.engine().cancel(std::exchange(working_, 0));
}

void LessonPanel::show_error(const sim::scenario::Text& message) {
    Q_EMIT failed(toQt(message.in(workspace_.language())));
}

void LessonPanel::on_lesson_changed() {
    if (!practising_) progress_.note(*player_);
    saveProgress();
    refresh();
    if (player_->finished()) workspace_.setRevealsAll(true);
    const std::string now = fmt::format("{} {} {}", player_->step(),
                                        static_cast<int>(player_->phase()), player_->on_its_way());
    Q_EMIT comparisonChanged();
    Q_EMIT progressChanged();
    if (std::exchange(last_, now) != now) Q_EMIT stepChanged();
}

void LessonPanel::onMoved() {
    if (controller_) controller_->on_moved();
}

void LessonPanel::showEverything() {
    if (!controller_) return;
    controller_->show_everything();
    workspace_.setRevealsAll(true);
}

bool LessonPanel::maySayImpossible() const {
    return controller_ && controller_->may_claim_impossible();
}

void LessonPanel::sayImpossible() { perform({ui::Verb::claim_impossible}); }

sim::scenario::Text LessonPanel::refusal(std::string_view act, std::string_view entity) const {
    const Playback* playback = workspace_.playback();
    if (player_ == nullptr || playback == nullptr) return {};
    return lesson::refusal_of(*player_, *playback, act, entity);
}

}  // namespace brokerscope::gui
