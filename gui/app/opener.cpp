#include "gui/app/opener.h"

#include "gui/engine/text.h"
#include "sim/screen/files/opening.h"

#include <QPointer>

namespace brokerscope::gui {

bool isTraceFile(const QString& path) { return ui::opens_as_trace(fromQt(path)); }

QString whyNotOpen(const QString& name) { return toQt(ui::why_not_open(fromQt(name))); }

void openTrace(Workspace& workspace, const QString& path) {
    const QPointer<Workspace> alive(&workspace);
    workspace.engine().open({.name = fromQt(path)}, [alive](Answer<RecordingPtr> answer) {
        if (alive.isNull()) return;
        if (!answer) {
            Q_EMIT alive->failed(answer.error());
            return;
        }
        alive->open(*answer);
        // A recording that is only incomplete has its banner.
        if (ui::is_truncated(**answer)) Q_EMIT alive->failed(toQt((*answer)->notice()));
    });
}

}  // namespace brokerscope::gui
