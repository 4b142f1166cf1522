#pragma once
// Which page the window shows: the sandbox, the course, the library, the audit or a run.

#include "gui/app/window_panels.h"
#include "sim/screen/page/page.h"

namespace brokerscope::gui {

class Navigation : public QObject {
    Q_OBJECT
public:
    explicit Navigation(WindowPanels& panels) : panels_(panels) {}

    /// The first screen: a live cluster.
    void showSandbox();
    void showAudit(const QStringList& files = {});
    /// The course, with the lessons for a question if there is one.
    void showStartPage(const QString& question = {});
    void showLibrary();
    void showWorld();
    /// Updates the top bar and the title for the page that is shown.
    void showPage();
    void retranslate();

    QStringList recentFiles() const;
    /// Puts a file first among the recent ones.
    void noteRecent(const QString& path);

Q_SIGNALS:
    void sandboxMade(SandboxPage* page);
    void auditMade(AuditPage* page);
    void startPageAsked(const ui::Action& action);

private:
    /// Before another page is shown.
    void leaveRun();

    WindowPanels& panels_;
    Workspace& workspace_ = panels_.workspace;
};

}  // namespace brokerscope::gui
