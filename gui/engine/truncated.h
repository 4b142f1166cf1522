#pragma once
// A truncated or damaged trace file can be viewed up to the damage, but the GUI draws no conclusion
// from it: no verdict, explanation, violation marks or metrics of the whole run.

#include "gui/engine/workspace.h"
#include "sim/judge/trace/files/trace_file.h"

namespace brokerscope::gui {

inline bool isTruncated(const sim::Recording& recording) {
    return recording.file() != nullptr && recording.file()->damage.has_value();
}

/// Whether anything from the open run's report may be shown now.
inline bool showsResults(const Workspace& workspace) {
    return workspace.isOpen() && workspace.revealsAll() && !isTruncated(workspace.recording());
}

inline constexpr Translatable truncated_notice =
    msg("This trace file is truncated or damaged. Only its first part is shown, and there is no "
        "verdict.");

}  // namespace brokerscope::gui
