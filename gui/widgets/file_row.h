#pragma once
// Where a file goes: its name, and a button that asks for another place.

#include "gui/engine/workspace.h"

class QDialog;
class QHBoxLayout;
class QLineEdit;

namespace brokerscope::gui {

/// Both belong to `dialog`, whose title the question has.
QHBoxLayout* fileRow(QLineEdit& file, const Workspace& workspace, QDialog& dialog);

}  // namespace brokerscope::gui
