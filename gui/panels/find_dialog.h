#pragma once
// Finds a record of the open run by its key, its value or its name, as the user types.

#include "gui/engine/workspace.h"
#include "sim/screen/viewer/record_finder.h"

#include <QDialog>

class QLabel;
class QLineEdit;
class QListWidget;

namespace brokerscope::gui {

/// It deletes itself when it is closed.
class FindDialog : public QDialog {
    Q_OBJECT
public:
    FindDialog(Workspace& workspace, QWidget* parent);

    void done(int result) override;

Q_SIGNALS:
    void chosen(const sim::FoundRecord& record);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void find();
    void choose();

    Workspace& workspace_;
    QLineEdit* text_;
    QLabel* summary_;
    QListWidget* list_;
    std::vector<sim::FoundRecord> found_;
    JobId job_ = 0;
    bool chooses_first_ = false;  ///< Enter came before the result
};

}  // namespace brokerscope::gui
