#pragma once
// A window with the guarantees of the open run's settings.

#include "gui/page/page_view.h"

namespace brokerscope::gui {

/// Shows itself in a dialog, which deletes it when it is closed.
class PromisesPage : public PageView {
    Q_OBJECT
public:
    PromisesPage(Workspace& workspace, QWidget* parent);

Q_SIGNALS:
    void scenarioWanted(const QString& id);

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;
};

}  // namespace brokerscope::gui
