#pragma once
// The Audit page in the window: its file dialogs, and the audit off the GUI thread.

#include "gui/page/page_view.h"
#include "sim/screen/audit/audit_page.h"

#include <QStringList>

namespace brokerscope::gui {

class AuditPage : public PageView {
    Q_OBJECT
public:
    AuditPage(Workspace& workspace, QWidget* parent);

    void addFiles(const QStringList& paths);
    /// Asks first if pasted files would be lost.
    bool mayClose();

Q_SIGNALS:
    void watchWanted(const std::string& scenario, const std::string& check);

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;
    void run();

    ui::AuditPage page_;
    JobId job_ = 0;
    double done_ = 0;
};

}  // namespace brokerscope::gui
