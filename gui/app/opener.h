#pragma once
// Opens a recorded trace, by whichever version it was made: what is seen are its stored events.

#include "gui/engine/workspace.h"

namespace brokerscope::gui {

/// Reads a trace on the engine's thread and opens it. A failure is told by the workspace's
/// `failed`.
void openTrace(Workspace& workspace, const QString& path);

}  // namespace brokerscope::gui
