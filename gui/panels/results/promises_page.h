#pragma once
// What the open run's settings promise and what they do not, with the setting that decides it, a
// scenario in which a promise of that kind breaks, and what it costs here.

#include "gui/engine/workspace.h"

#include <QDialog>

class QTextBrowser;

namespace brokerscope::gui {

class PromisesPage : public QDialog {
    Q_OBJECT
public:
    PromisesPage(Workspace& workspace, QWidget* parent);

Q_SIGNALS:
    void scenarioWanted(const QString& id);

private:
    void refresh();
    QString settings() const;
    QString promises() const;
    QString price() const;

    Workspace& workspace_;
    QTextBrowser* page_;
};

}  // namespace brokerscope::gui
