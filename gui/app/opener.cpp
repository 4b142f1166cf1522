#include "gui/app/opener.h"

namespace brokerscope::gui {

void openTrace(Workspace& workspace, const QString& path) {
    workspace.engine().open({.name = fromQt(path)}, [&workspace](const Answer<RecordingPtr>& run) {
        if (!run) return Q_EMIT workspace.failed(run.error());
        workspace.open(*run);
        // A recording that is only incomplete has its banner.
        if (ui::is_truncated(**run)) Q_EMIT workspace.failed(toQt((*run)->notice()));
    });
}

}  // namespace brokerscope::gui
