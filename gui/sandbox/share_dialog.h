#pragma once
// Shows the link that opens a sandbox, a run or a lesson step in the web app, on a site that the
// user names.

#include "gui/engine/workspace.h"

#include <QDialog>

namespace brokerscope::gui {

/// A text as a part of a link.
QString packed(const std::string& text);

/// It deletes itself when it is closed.
QDialog* shareDialog(Workspace& workspace, const QString& fragment, QWidget* parent);

}  // namespace brokerscope::gui
