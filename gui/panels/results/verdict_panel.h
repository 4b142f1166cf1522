#pragma once
// The verdict of the open run, next to the explanation of one finding. Neither is shown while it
// would give away the end of the run.

#include "gui/page/page_view.h"

#include <QSplitter>

#include <optional>
#include <string>

namespace brokerscope::gui {

class ExplanationView : public PageView {
    Q_OBJECT
public:
    ExplanationView(Workspace& workspace, QWidget* parent);

    /// Empty: the most important finding.
    void explain(const std::string& check);

protected:
    void hideEvent(QHideEvent* event) override;

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;

    std::string check_;
    std::optional<ui::Block> page_;
    JobId job_ = 0;
};

class VerdictPanel : public QSplitter {
    Q_OBJECT
public:
    VerdictPanel(Workspace& workspace, QWidget* parent);

    void explain(const std::string& check) { explanation_->explain(check); }

Q_SIGNALS:
    /// The user wants to see the results now.
    void revealWanted();

private:
    class Checks;
    ExplanationView* explanation_;
};

}  // namespace brokerscope::gui
