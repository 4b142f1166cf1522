#include "gui/app/opener.h"

#include "gui/engine/text.h"
#include "gui/engine/truncated.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/session/library.h"
#include "sim/session/stored_run.h"

#include <QFile>
#include <QPointer>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

Answer<RecordingPtr> runIn(const std::string& path) {
    auto stored = sim::open_run(path);
    if (!stored) return std::unexpected(toQt(stored.error()));
    return sim::Recording::of(std::move(*stored));
}

}  // namespace

bool isTraceFile(const QString& path) { return sim::is_trace_file(fromQt(path)); }

QString whyNotOpen(const QString& name) {
    if (name.isEmpty()) return toQt(sim::why_no_library());
    if (isTraceFile(name)) return {};
    const auto path = sim::find_scenario(fromQt(name));
    if (!path) return toQt(path.error());
    return QFile::exists(toQt(*path)) ? QString() : u"%1: no such file"_s.arg(toQt(*path));
}

void openTrace(Workspace& workspace, const QString& path) {
    const QPointer<Workspace> alive(&workspace);
    workspace.engine().post([file = fromQt(path)](const JobControl&) { return runIn(file); },
                            [alive](Answer<RecordingPtr> answer) {
                                if (alive.isNull()) return;
                                if (!answer) {
                                    Q_EMIT alive->failed(answer.error());
                                    return;
                                }
                                alive->open(*answer);
                                // A recording that is only incomplete has its banner.
                                if (isTruncated(**answer))
                                    Q_EMIT alive->failed(toQt((*answer)->notice()));
                            });
}

}  // namespace brokerscope::gui
