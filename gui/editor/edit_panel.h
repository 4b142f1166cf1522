#pragma once
// The settings and the text of the open run, next to its stage. A pause in typing reruns it.

#include "gui/editor/editing.h"
#include "sim/screen/document/settings_page.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QTabWidget;

namespace brokerscope::gui {

class PageView;
class ScenarioEditor;

class EditPanel : public QWidget {
    Q_OBJECT
public:
    EditPanel(Workspace& workspace, Editing& editing, QWidget* parent = nullptr);

    /// Does not wait for that pause. For scripts, and before a save.
    void flush();
    /// The run's first problem, since a narrow window has no room for the Problems panel too.
    void showResult(const QString& result);
    void showSettings();
    void focusInput();
    /// Puts the cursor on the first error of the text.
    void showMistake();

private:
    void refresh();
    PageView* makeSettings();
    PageView* makeStatus();

    Workspace& workspace_;
    Editing& editing_;
    QTabWidget* tabs_;
    QLabel* file_;
    ScenarioEditor* editor_;
    ui::SettingsState typed_;
    PageView* settings_;
    PageView* status_;
    std::string result_;
    QTimer pause_;
    const sim::Recording* first_ = nullptr;  ///< of the open file; another one clears the undo list
    QString shown_;                          ///< the last text that `editing_` had
};

}  // namespace brokerscope::gui
