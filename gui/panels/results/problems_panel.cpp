#include "gui/panels/results/problems_panel.h"

#include "gui/engine/truncated.h"
#include "sim/screen/results/problems_page.h"

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

ProblemsPanel::ProblemsPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    setObjectName(QStringLiteral("problems"));
    connect(&workspace_, &Workspace::opened, this, [this] {
        goes_there_ = true;
        follows_ = false;
        left_at_ = workspace_.playback()->position();
        listing_.reset();
        list();
    });
    for (const auto signal : {&Workspace::revealsChanged, &Workspace::languageChanged})
        connect(&workspace_, signal, this, &ProblemsPanel::list);
    connect(&workspace_, &Workspace::branchChanged, this, [this] {
        goes_there_ = std::exchange(follows_, false);
        if (goes_there_) left_at_ = workspace_.playback()->position();
        list();
    });
    connect(&workspace_, &Workspace::moved, this, [this] {
        if (currentStep() != shown_step_) refresh();
    });
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double, const QString& reruns) {
                if (job != job_) return;
                reruns_ = reruns.toInt();
                refresh();
            });
}

std::optional<std::size_t> ProblemsPanel::currentStep() const {
    if (!problems_ || !problems_->chosen() || !workspace_.isOpen()) return std::nullopt;
    return problems_->step_at(workspace_.playback()->position().event);
}

ui::Block ProblemsPanel::describe() {
    const RecordingPtr run = workspace_.sharedRecording();
    shown_step_ = currentStep();
    // The base class hears of another run before `list` does.
    const bool is_listed = problems_ && problems_->recording() == run;
    return ui::problems_page(*run, is_listed ? problems() : nullptr,
                             {.now = workspace_.playback()->position().event,
                              .is_busy = job_ != 0,
                              .reruns = reruns_,
                              .was_canceled = was_canceled_,
                              .is_original = workspace_.currentBranch() == 0,
                              .applied = run == fixed_.lock() ? fixed_result_ : std::string()},
                             workspace_.speech());
}

void ProblemsPanel::perform(const ui::Action& action) {
    using enum ui::Verb;
    if (!problems_) return;
    switch (action.verb) {
        case open_problem:
            return choose(action.value.empty() ? std::nullopt
                                               : std::optional<std::size_t>(action.number()));
        case go_to_step:
            goes_there_ = false;
            showOnStage();
            workspace_.playback()->seek(trace::EventId{action.number()});
            return;
        case apply_fix:
        case compare_fix: return runFix(action.verb == compare_fix);
        case find_fix: problems_->forget_diagnosis(); return diagnose();
        case cancel_diagnosis: return diagnose(false);
        case play_from_start:
            workspace_.playback()->to_start();
            return workspace_.playback()->play();
        case explain: return Q_EMIT explanationWanted(toQt(action.value));
        case open_search: return Q_EMIT searchWanted();
        case prolong: return Q_EMIT prolongWanted();
        default: return PageView::perform(action);
    }
}

void ProblemsPanel::setActive(bool is_active) {
    if (std::exchange(is_active_, is_active) == is_active) return;
    goes_there_ = false;
    list();
}

void ProblemsPanel::goToFirst() {
    goes_there_ = true;
    left_at_ = workspace_.playback()->position();
    goThere();
}

void ProblemsPanel::followToNextRun() {
    follows_ = problems_ && problems_->is_shown_at(workspace_.playback()->position().event);
}

void ProblemsPanel::list() {
    const bool may_list = is_active_ && showsResults(workspace_) && !workspace_.actsElsewhere();
    const RecordingPtr run = may_list ? workspace_.sharedRecording() : nullptr;
    if (run != nullptr && run == listing_ && listed_in_ == workspace_.language()) return;
    // In another language, the same problem stays open.
    const std::optional<std::size_t> open =
        problems_ && problems_->recording() == run ? problems_->chosen() : 0;
    workspace_.engine().cancel(std::exchange(job_, 0));
    problems_.reset();
    listing_ = run;
    listed_in_ = workspace_.language();
    if (run != nullptr)
        job_ = workspace_.engine().postAside(
            [run, language = listed_in_](const JobControl&) {
                return sim::list_problems(*run, language);
            },
            [this, run, open](std::vector<sim::ListedProblem> found) {
                job_ = 0;
                const bool has_any = !found.empty() && run != fixed_.lock();
                problems_.emplace(run, std::move(found)).choose(has_any ? open : std::nullopt);
                Q_EMIT listed();
                if (!wanted_check_.empty())
                    return chooseCheck(std::exchange(wanted_check_, {}), wanted_record_);
                goThere();
                diagnose();
            });
    refresh();
    Q_EMIT listed();
}

void ProblemsPanel::chooseCheck(const std::string& check, const std::string& record) {
    wanted_record_ = record;
    wanted_check_ = problems_ ? "" : check;
    if (!problems_) return;
    const std::vector<sim::ListedProblem>& all = problems_->list();
    const auto found = std::ranges::find_if(all, [&](const sim::ListedProblem& one) {
        return std::ranges::count(one.checks, check) > 0;
    });
    if (found != all.end())
        problems_->choose(static_cast<std::size_t>(found - all.begin()), record);
    goThere();
    diagnose();
}

void ProblemsPanel::choose(std::optional<std::size_t> problem) {
    if (!problems_) return;
    problems_->choose(problem);
    workspace_.playback()->pause();
    goes_there_ = true;
    left_at_ = workspace_.playback()->position();
    goThere();
    diagnose();
}

bool ProblemsPanel::press(const std::string& entity) {
    if (!problems_ || !problems_->choose_by(entity, workspace_.recordOf(entity),
                                            workspace_.playback()->position().event))
        return false;
    // What was clicked must stay under the pointer.
    goes_there_ = false;
    diagnose();
    return true;
}

/// Never takes the cursor from a user who has moved it meanwhile.
void ProblemsPanel::goThere() {
    Playback& playback = *workspace_.playback();
    goes_there_ = goes_there_ && !playback.playing() && playback.position() == left_at_;
    const sim::Problems* found = problems();
    if (!goes_there_ || found == nullptr) return;
    showOnStage();
    if (found->chosen() || (found->list().empty() && playback.at_start()))
        playback.seek(found->opening());
    left_at_ = playback.position();
}

void ProblemsPanel::showOnStage() {
    const bool is_chosen = problems_ && problems_->chosen();
    Q_EMIT stagingWanted(is_chosen ? problems_->staging() : sim::stage::Options{});
    if (problems_) workspace_.playback()->set_landmarks(problems_->landmarks());
}

void ProblemsPanel::diagnose(bool reruns) {
    if (!problems_) return;
    workspace_.engine().cancel(std::exchange(job_, 0));
    const std::optional<std::size_t> chosen = problems_->chosen();
    // Reruns can take seconds, which nobody should pay for a panel that is closed.
    if (chosen && problems_->diagnosis() == nullptr && isVisible()) {
        was_canceled_ = !reruns;
        reruns_ = 0;
        job_ = workspace_.engine().postAside(
            [run = problems_->recording(), problem = problems_->list()[*chosen],
             record = problems_->record(), document = workspace_.document(),
             reruns](const JobControl& control) {
                return sim::diagnose(*run, problem,
                                     {.variants = document ? other_variants(*document, *run)
                                                           : std::vector<scenario::Scenario>{},
                                      .record = record,
                                      .reruns = reruns,
                                      .go_on = [&control, told = 0](int done) mutable {
                                          if (std::exchange(told, done) != done)
                                              control.report(-1, QString::number(done));
                                          return control.goOn();
                                      }});
            },
            [this](sim::Diagnosis made) {
                job_ = 0;
                if (problems_) problems_->set_diagnosis(std::move(made));
                Q_EMIT listed();
                goThere();
                refresh();
            });
    }
    refresh();
}

void ProblemsPanel::runFix(bool compares) {
    const sim::Diagnosis* diagnosis = problems_ ? problems_->diagnosis() : nullptr;
    if (diagnosis == nullptr || !diagnosis->fix || !problems_) return;
    const sim::TestedFix& fix = *diagnosis->fix;
    job_ = workspace_.engine().postAside(
        [run = problems_->recording(), fix](const JobControl& control) {
            return sim::run_with_fix(*run, fix, control.asker());
        },
        [this, compares, name = fix.name, settings = fix.settings, result = diagnosis->result,
         start = problems_->replay_start(),
         landmarks = problems_->landmarks()](const RecordingPtr& fixed) {
            job_ = 0;
            goes_there_ = false;
            showOnStage();
            refresh();
            if (compares) {
                Q_EMIT comparisonWanted(fixed, toQt(name));
            } else {
                fixed_ = fixed;
                fixed_result_ = result;
                Q_EMIT fixWanted(fixed, settings, name);
            }
            workspace_.playback()->seek(start);
            workspace_.playback()->set_landmarks(landmarks);
            workspace_.playback()->play();
        });
    refresh();
}

void ProblemsPanel::showEvent(QShowEvent* event) {
    PageView::showEvent(event);
    if (job_ == 0) diagnose();
}

}  // namespace brokerscope::gui
