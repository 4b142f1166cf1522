#include "gui/app/retired_controls.h"

#include "gui/app/main_window.h"
#include "gui/engine/text.h"
#include "gui/panels/acting.h"
#include "gui/panels/comparison.h"
#include "sim/teach/actions/other_settings.h"

#include <QAction>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

bool clickRetired(MainWindow& window, const QString& target) {
    if (!window.workspace().isOpen() || window.sandbox() != nullptr) return false;
    if (target == u"button:close"_s) {
        window.showSandbox();
        return true;
    }
    if (target.endsWith(u":viewBoth"_s)) {
        window.commands().find(u"viewLogs"_s)->trigger();
        return true;
    }
    if (target != u"button:send"_s) return false;
    const std::vector<scenario::Client>& clients =
        window.workspace().recording().scenario().clients;
    const auto producer = std::ranges::find_if(clients, [](const scenario::Client& one) {
        return one.producer && !one.producer->send.empty();
    });
    return producer != clients.end() && window.acting().act("node:" + producer->id, "send");
}

bool compareWithPreset(MainWindow& window, const QString& target, const QString& entry) {
    Workspace& workspace = window.workspace();
    if (!entry.startsWith(u"setting:"_s) || !workspace.isOpen()) return false;
    for (const sim::OtherSetting& one : sim::other_settings(fromQt(target), workspace.recording()))
        if (u"setting:"_s + toQt(one.id) == entry) {
            window.comparison().withSettings(one.sets, toQt(one.title.in(workspace.language())));
            return true;
        }
    return false;
}

}  // namespace brokerscope::gui
