#pragma once
// Opens a recorded trace, by whichever version it was made: what is seen are its stored events.

#include "gui/engine/workspace.h"

#include <QString>

namespace brokerscope::gui {

bool isTraceFile(const QString& path);
/// Why there is no scenario or file of this name, or no library if none was named; empty: there is.
QString whyNotOpen(const QString& name);

/// Reads a trace on the engine's thread and opens it. A failure is told by the workspace's
/// `failed`.
void openTrace(Workspace& workspace, const QString& path);

}  // namespace brokerscope::gui
