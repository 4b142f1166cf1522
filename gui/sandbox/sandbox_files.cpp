// Opening, keeping, saving and sharing a sandbox. See sandbox_page.h.
#include "gui/engine/save_file.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/sandbox/share_dialog.h"
#include "sim/scenario/yaml/document.h"
#include "sim/screen/sandbox/model/script_json.h"

#include <QFile>
#include <QFileInfo>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;
namespace sandbox = sim::sandbox;

namespace {

constexpr QLatin1StringView kept_key("sandbox/kept");

}  // namespace

std::string scenarioFileAt(const QString& path) {
    // Reading a pipe here would leave nothing for whoever opens it as a scenario.
    QFile file(path);
    if (!QFileInfo(path).isFile() || std::cmp_greater(file.size(), scenario::document_bytes_max) ||
        !file.open(QIODevice::ReadOnly))
        return {};
    return file.readAll().toStdString();
}

QString SandboxPage::linkFragment() const {
    const sandbox::Sandbox& model = controls_.sandbox();
    return u"#at=%1&live=%2&shows=%3&sandbox=%4"_s.arg(model.now().ns)
        .arg(model.live().ns)
        .arg(toQt(controls_.shown()).replace(u' ', u'+'))
        .arg(packed(sandbox::script_text(model.script())));
}

void SandboxPage::restore() {
    if (auto kept = sandbox::parse_saved(fromQt(workspace_.settings().text(kept_key))))
        controls_.open(std::move(kept->script), kept->now, kept->live);
    kept_ = sandbox::script_text(controls_.sandbox().script());
    controls_.set_key(
        fromQt(workspace_.settings().text(u"sandbox/key"_s, toQt(controls_.state().key))));
    controls_.set_value(fromQt(workspace_.settings().text(u"sandbox/value"_s)));
}

void SandboxPage::open(sandbox::SavedSandbox saved) {
    controls_.open(std::move(saved.script), saved.now, saved.live);
    onChanged();
}

void SandboxPage::keep() {
    if (manual_) return;
    // A window in which only the clock has moved must not erase what another one has kept since.
    const sandbox::Script& script = controls_.sandbox().script();
    const auto stored = sandbox::parse_saved(fromQt(workspace_.settings().text(kept_key)));
    const std::string text = sandbox::script_text(script);
    if (text == kept_ && (!stored || sandbox::script_text(stored->script) != text)) return;
    kept_ = text;
    workspace_.settings().setValue(kept_key,
                                   sandbox::is_untouched(script)
                                       ? QString()
                                       : toQt(sandbox::saved_text(controls_.sandbox().saved())));
}

bool SandboxPage::save(const QString& path) {
    return workspace_.tellSaved(path, saveFile(path, saved_text(controls_.sandbox().saved()),
                                               FileKind::scenario, workspace_.language()));
}

}  // namespace brokerscope::gui
