#pragma once
// Whether the GUI may draw conclusions from the open run.

#include "gui/engine/workspace.h"
#include "sim/screen/files/opening.h"

namespace brokerscope::gui {

/// Whether anything from the open run's report may be shown now.
inline bool showsResults(const Workspace& workspace) {
    return workspace.isOpen() && workspace.revealsAll() && !ui::is_truncated(workspace.recording());
}

}  // namespace brokerscope::gui
