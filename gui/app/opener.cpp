#include "gui/app/opener.h"

#include "gui/engine/text.h"
#include "gui/engine/truncated.h"
#include "sim/judge/trace/trace_file.h"
#include "sim/session/library.h"
#include "sim/session/stored_run.h"

#include <QFile>
#include <QPointer>

#include <algorithm>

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

void openTrace(Workspace& workspace, const QString& path, std::function<void()> done) {
    const QPointer<Workspace> alive(&workspace);
    workspace.engine().post([file = fromQt(path)](const JobControl&) { return runIn(file); },
                            [alive, done = std::move(done)](Answer<RecordingPtr> answer) {
                                if (alive.isNull()) return;
                                if (!answer) {
                                    Q_EMIT alive->failed(answer.error());
                                    return;
                                }
                                alive->open(*answer);
                                done();
                                // A recording that is only incomplete has its banner.
                                if (isTruncated(**answer))
                                    Q_EMIT alive->failed(toQt((*answer)->notice()));
                            });
}

trace::EventId firstViolation(const sim::Report& report) {
    trace::EventId first = trace::no_event;
    const auto consider = [&](std::uint64_t event) {
        if (first == trace::no_event || event < first.value) first = trace::EventId{event};
    };
    const auto of_rows = [&](bool unexpected) {
        for (const sim::CheckRow& row : report.checks)
            if (row.is_asked && row.holds != unexpected && row.found != 0)
                for (const auto& seen : row.witnesses)
                    if (seen.event) consider(*seen.event);
    };
    of_rows(true);
    // Nothing that was not expected: what the scenario itself is about.
    if (first == trace::no_event) of_rows(false);
    return first;
}

}  // namespace brokerscope::gui
