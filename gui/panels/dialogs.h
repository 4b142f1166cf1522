#pragma once
// Small dialogs over the window. None blocks: each is opened, and tells what was chosen.

#include "gui/engine/workspace.h"
#include "gui/panels/commands.h"
#include "gui/widgets/format.h"
#include "sim/screen/viewer/record_finder.h"

#include <QDialog>

class QLabel;
class QLineEdit;

namespace brokerscope::gui {

/// All commands, found by typing; their keys beside them.
void showCommandPalette(Workspace& workspace, Commands& commands, QWidget* parent);
/// Finds a record of the open run by its key, its value or its name, as the user types.
void askForRecord(Workspace& workspace, QWidget* parent,
                  const std::function<void(const sim::FoundRecord&)>& then);
void showHelp(Workspace& workspace, const Commands& commands, QWidget* parent);

/// To a time, an event, or a thing by its name: with two hundred partitions nobody looks for one.
class GoToDialog : public QDialog {
    Q_OBJECT
public:
    GoToDialog(Workspace& workspace, QWidget* parent);

Q_SIGNALS:
    /// `partition:orders/57`, `node:billing-17`
    void thingWanted(const QString& entity);

private:
    void go();

    Workspace& workspace_;
    QLineEdit* place_;
    QLabel* complaint_;
};

/// Goes to a place of the open run. False if it has none such.
bool goTo(Workspace& workspace, const Place& place);

}  // namespace brokerscope::gui
