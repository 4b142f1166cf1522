#include "gui/app/retired_controls.h"

#include "gui/app/main_window.h"
#include "gui/editor/editing.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/panels/acting.h"
#include "gui/panels/comparison.h"
#include "gui/panels/problems_panel.h"
#include "sim/teach/actions/other_settings.h"
#include "sim/tell/stage/recorded_source.h"

#include <QAction>
#include <QMenu>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

/// The settings row of release 0.3.0's continued sandbox was about the selected client or topic,
/// and otherwise about the first. Null: none fits.
template <class Thing>
const Thing* selectedOrFirst(const std::vector<Thing>& things, const auto& fits,
                             const auto& is_selected) {
    const Thing* found = nullptr;
    for (const Thing& thing : things)
        if (fits(thing) && (found == nullptr || is_selected(thing))) found = &thing;
    return found;
}

const scenario::Client* clientOf(const Workspace& workspace, bool produces) {
    return selectedOrFirst(
        workspace.recording().scenario().clients,
        [&](const scenario::Client& one) {
            return produces ? one.producer && !one.producer->send.empty()
                            : one.consumer && !one.consumer->group().empty();
        },
        [node = sim::node_under(workspace.selected())](const scenario::Client& one) {
            return node == "node:" + one.id;
        });
}

void rerunWith(MainWindow& window, const sim::OtherSetting& preset) {
    if (window.editing().document() == nullptr) return;
    sim::RunDocument wanted = window.editing().draft();
    for (const std::string& setting : preset.sets)
        wanted = with_setting(wanted, setting).value_or(wanted);
    window.editing().change(wanted, preset.id);
}

void showPresets(MainWindow& window) {
    auto* menu = new QMenu(&window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const sim::OtherSetting& one : sim::other_settings({}, window.workspace().recording()))
        menu->addAction(literalMenuText(toQt(one.title.in(window.workspace().language()))), &window,
                        [&window, one] { rerunWith(window, one); });
    menu->popup(window.geometry().center());
}

bool changeTopic(MainWindow& window, const std::string& control) {
    Workspace& workspace = window.workspace();
    const scenario::Topic* topic = selectedOrFirst(
        workspace.recording().scenario().cluster.topics, [](const auto&) { return true; },
        [&](const auto& one) { return workspace.selected().contains(":" + one.name + "/"); });
    if (topic == nullptr) return false;
    if (control == "partitions:+")
        window.acting().act("partition:" + topic->name + "/0", "add-partitions");
    if (control.starts_with("partitions:")) return true;
    const auto least = sim::stage::min_in_sync_at(workspace.playback()->moment(), topic->name);
    if (!least) return false;
    if (const int wanted = *least + (control.ends_with('+') ? 1 : -1);
        wanted >= 1 && wanted <= topic->replication_factor)
        workspace.act(
            {scenario::SetConfig{topic->name, {{"min.insync.replicas", std::to_string(wanted)}}}});
    return true;
}

/// As in that release, a click that is rejected is no error of the script.
bool changeClient(MainWindow& window, const std::string& control) {
    const bool produces = !control.starts_with("consumers:");
    const scenario::Client* client = clientOf(window.workspace(), produces);
    if (client == nullptr) return false;
    const std::string node = "node:" + client->id;
    if (!control.starts_with("acks:")) {
        window.acting().act(node, produces                 ? "send"
                                  : control.ends_with('+') ? "scale-up"
                                                           : "scale-down");
        return true;
    }
    for (const sim::OtherSetting& one : sim::other_settings(node, window.workspace().recording()))
        if (one.id.ends_with(".acks=" + control.substr(control.find(':') + 1)))
            rerunWith(window, one);
    return true;
}

}  // namespace

bool clickRetired(MainWindow& window, const QString& target) {
    if (!window.workspace().isOpen() || window.sandbox() != nullptr) return false;
    if (target.endsWith(u":viewBoth"_s)) {
        window.commands().find(u"viewLogs"_s)->trigger();
        return true;
    }
    if (!target.startsWith(u"button:"_s)) return false;
    const std::string control = fromQt(target.section(u':', 1));
    if (control.starts_with("partitions:") || control.starts_with("min-isr:"))
        return changeTopic(window, control);
    if (control == "send" || control.starts_with("acks:") || control.starts_with("consumers:"))
        return changeClient(window, control);
    if (control == "close") {
        window.showSandbox();
    } else if (control == "more") {
        showPresets(window);
    } else if (control == "explain" || control == "trace") {
        window.showSide(MainWindow::Side::problems);
        window.problems().goToFirst();
    } else if (control == "dismiss") {
        window.workspace().select({});
    } else {
        return false;
    }
    return true;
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
