#include "gui/panels/results/details_panel.h"

#include "gui/engine/truncated.h"
#include "sim/screen/results/explanation_page.h"

#include <utility>

namespace brokerscope::gui {

DetailsPanel::DetailsPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    const auto start_over = [this] { showReport(); };
    for (const auto change : {&Workspace::opened, &Workspace::revealsChanged})
        connect(&workspace_, change, this, start_over);
    connect(&workspace_, &Workspace::branchChanged, this, start_over);
    connect(&workspace_, &Workspace::languageChanged, this, [this] { explain(check_); });
}

void DetailsPanel::explain(std::optional<std::string> check) {
    check_ = std::move(check);
    page_.reset();
    workspace_.engine().cancel(std::exchange(job_, 0));
    refresh();
}

/// The Problems panel does the same reruns, so a closed panel waits until it is shown.
void DetailsPanel::hideEvent(QHideEvent* event) {
    PageView::hideEvent(event);
    workspace_.engine().cancel(std::exchange(job_, 0));
}

ui::Block DetailsPanel::describe() {
    if (!check_ || !showsResults(workspace_))
        return ui::report_page(workspace_.recording(), workspace_.revealsAll(),
                               workspace_.speech());
    if (!page_ && job_ == 0)
        job_ = workspace_.engine().post(
            [run = workspace_.sharedRecording(), check = *check_,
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

void DetailsPanel::perform(const ui::Action& action) {
    action.verb == ui::Verb::explain ? explain(action.value) : PageView::perform(action);
}

}  // namespace brokerscope::gui
