#include "gui/panels/results/verdict_panel.h"

#include "gui/engine/truncated.h"
#include "sim/screen/results/explanation_page.h"
#include "sim/screen/results/verdict_page.h"

#include <utility>

namespace brokerscope::gui {

ExplanationView::ExplanationView(Workspace& workspace, QWidget* parent)
    : PageView(workspace, parent) {
    const auto start_over = [this] { explain({}); };
    for (const auto change : {&Workspace::opened, &Workspace::revealsChanged})
        connect(&workspace_, change, this, start_over);
    connect(&workspace_, &Workspace::branchChanged, this, start_over);
    connect(&workspace_, &Workspace::languageChanged, this, [this] { explain(check_); });
}

void ExplanationView::explain(const std::string& check) {
    check_ = check;
    page_.reset();
    workspace_.engine().cancel(std::exchange(job_, 0));
    refresh();
}

/// The Problems panel does the same reruns, so a closed panel waits until it is shown.
void ExplanationView::hideEvent(QHideEvent* event) {
    PageView::hideEvent(event);
    workspace_.engine().cancel(std::exchange(job_, 0));
}

ui::Block ExplanationView::describe() {
    if (!showsResults(workspace_)) return {};
    if (!page_ && job_ == 0)
        job_ = workspace_.engine().post(
            [run = workspace_.sharedRecording(), check = check_,
             language = workspace_.language()](const JobControl& control) {
                return ui::explanation_page(*run, check, ui::library_variants(run->scenario()),
                                            language, control.asker());
            },
            [this](ui::Block page) {
                job_ = 0;
                page_ = std::move(page);
                refresh();
            });
    return page_.value_or(ui::Block{});
}

void ExplanationView::perform(const ui::Action& action) {
    action.verb == ui::Verb::explain ? explain(action.value) : PageView::perform(action);
}

class VerdictPanel::Checks : public PageView {
public:
    Checks(Workspace& workspace, VerdictPanel* panel) : PageView(workspace, panel), panel_(*panel) {
        refreshOn({&Workspace::revealsChanged});
    }

private:
    ui::Block describe() override {
        if (!workspace_.revealsAll()) return ui::withheld_verdict_page(workspace_.speech());
        const sim::Recording& run = workspace_.recording();
        if (std::exchange(hash_, run.hash()) != run.hash()) current_.reset();
        return ui::verdict_page(run, current_, workspace_.speech());
    }

    void perform(const ui::Action& action) override {
        if (action.verb == ui::Verb::reveal) return Q_EMIT panel_.revealWanted();
        current_ = action.number();
        if (action.verb != ui::Verb::examine_row) return;
        const ui::VerdictRow row =
            ui::verdict_rows(workspace_.recording(), workspace_.speech()).at(action.number());
        workspace_.perform(ui::seek_to(row.event));
        if (!row.records.empty()) workspace_.follow(row.records.front());
        if (!row.holds || row.event != trace::no_event) panel_.explain(row.check);
    }

    VerdictPanel& panel_;
    std::optional<std::size_t> current_;
    std::uint64_t hash_ = 0;  // of the run that `current_` is a row of
};

VerdictPanel::VerdictPanel(Workspace& workspace, QWidget* parent)
    : QSplitter(Qt::Horizontal, parent), explanation_(new ExplanationView(workspace, this)) {
    setHandleWidth(1);
    insertWidget(0, new Checks(workspace, this));
    setSizes({QWIDGETSIZE_MAX / 1024, QWIDGETSIZE_MAX / 1024});  // equal shares of any width
}

}  // namespace brokerscope::gui
