#pragma once
// What the Problems panel leaves out: the whole explanation of one finding, or the run's report.
// Neither is shown while it would give away the end of the run.

#include "gui/page/page_view.h"

#include <optional>
#include <string>

namespace brokerscope::gui {

class DetailsPanel : public PageView {
    Q_OBJECT
public:
    DetailsPanel(Workspace& workspace, QWidget* parent);

    /// Empty: the most important finding. Nothing: the report.
    void explain(std::optional<std::string> check);
    void showReport() { explain(std::nullopt); }

protected:
    void hideEvent(QHideEvent* event) override;

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;

    std::optional<std::string> check_;
    std::optional<ui::Block> page_;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
