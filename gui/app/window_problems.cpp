// The window and what it shows of a whole run: its problems and its tracks.

#include "gui/app/main_window.h"
#include "gui/editor/edit_panel.h"
#include "gui/engine/truncated.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/comparison.h"
#include "gui/panels/results/details_panel.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/results/search_panel.h"
#include "gui/panels/timeline_panel.h"
#include "sim/screen/problems/problem_words.h"

#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

/// They show the future, and take height that a small window, a second stage or a table needs.
void MainWindow::fitTracks() {
    constexpr int roomy = 720;
    const bool has_room = wants_tracks_ && height() >= roomy && showsResults(workspace_) &&
                          !lesson_->active() && !workspace_.actsElsewhere() &&
                          !workspace_.presenter() && !comparison_->comparing() &&
                          bottom_->isHidden();
    timeline_->showTracks(has_room ? std::optional(workspace_.viewer().staging().zoom)
                                   : std::nullopt);
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    fitTracks();
}

void MainWindow::connectProblems() {
    add(CommandGroup::view, u"viewTracks"_s, msg("Tracks"), {QKeySequence(Qt::Key_V, Qt::Key_T)},
        [this] {
            wants_tracks_ = !wants_tracks_;
            fitTracks();
        },
        {.enabled = [this] { return open() && !lesson_->active(); },
         .checked = [this] { return wants_tracks_; }});
    connect(world_, &WorldPanel::restaged, this, &MainWindow::fitTracks);
    connect(timeline_, &TimelinePanel::faultEndMoved, editing_, [this](const sim::MovedEnd& moved) {
        if (auto* lesson = lesson_->controller())
            return lesson->move_end(moved.faults, moved.length);
        const auto changed = with_fault_length(editing_->draft(), moved.faults, moved.length);
        if (!changed) return say(toQt(changed.error()));
        editing_->change(*changed, scenario::to_string(moved.length));
        problems_->followToNextRun();
    });
    connect(problems_, &ProblemsPanel::listed, this, [this] {
        const sim::Problems* found = problems_->problems();
        QString title = workspace_.say("Problems");
        if (found != nullptr && !found->list().empty()) title += u" %1"_s.arg(found->list().size());
        side_->setTabText(side_->indexOf(problems_), title);
        editor_->showResult(found == nullptr || sim::is_stand_in(found->recording()->scenario())
                                ? QString()
                            : found->list().empty() ? workspace_.say("No problems in this run")
                                                    : toQt(title_of(found->list().front())));
        fitTracks();
    });
    connect(problems_, &ProblemsPanel::stagingWanted, world_, &WorldPanel::restage);
    connect(problems_, &ProblemsPanel::stagingWanted, search_, [this] {
        if (const sim::Problems* found = problems_->problems()) search_->startFrom(found->checks());
    });
    connect(problems_, &ProblemsPanel::comparisonWanted, comparison_, &Comparison::withRun);
    connect(problems_, &ProblemsPanel::explanationWanted, this, [this](const QString& check) {
        showBottom(Bottom::details);
        details_->explain(fromQt(check));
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

}  // namespace brokerscope::gui
