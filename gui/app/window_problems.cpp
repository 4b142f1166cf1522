// The window and the problems of the open run.

#include "gui/app/main_window.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/comparison.h"
#include "gui/panels/problems_panel.h"
#include "gui/panels/verdict_panel.h"

#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void MainWindow::connectProblems() {
    connect(problems_, &ProblemsPanel::listed, this, [this] {
        const sim::Problems* found = problems_->problems();
        QString title = workspace_.say({"Problems", "问题"});
        if (found != nullptr && !found->list().empty()) title += u" %1"_s.arg(found->list().size());
        side_->setTabText(side_->indexOf(problems_), title);
        world_->setCountsAreButtons(found != nullptr);
    });
    connect(problems_, &ProblemsPanel::stagingWanted, this,
            [this](const sim::stage::Options& options) {
                world_->setStaging({});  // or the user's own zoom would stay
                world_->setStaging(options);
            });
    connect(problems_, &ProblemsPanel::comparisonWanted, comparison_, &Comparison::withRun);
    connect(problems_, &ProblemsPanel::explanationWanted, this, [this](const QString& check) {
        showBottom(Bottom::verdict);
        verdict_->explain(fromQt(check));
    });
}

/// A click on a count or on a lost record asks why. A click on anything else asks what it is.
bool MainWindow::pressOnStage(const QString& entity) {
    if (lesson_->active()) return lesson_->offerPoint(entity);
    const bool is_open = sideShown(Side::problems);
    // The inspector has much to say about a record that is still in a log.
    const bool is_inspected = entity.startsWith(u"record:"_s);
    if ((is_open || !is_inspected) && problems_->press(fromQt(entity))) {
        if (!workspace_.presenter()) showSide(Side::problems);
        return !is_inspected;
    }
    if (is_open && !entity.isEmpty()) showSide(Side::inspector);
    return false;
}

void MainWindow::leaveOpeningProblem() {
    if (!open() || !problems_->isAsOpened()) return;
    problems_->stayHere();
    workspace_.playback()->toStart();
    workspace_.playback()->set_landmarks({});
    world_->setStaging({});
    if (sideShown(Side::problems)) showSide(Side::inspector);
}

}  // namespace brokerscope::gui
