// The window and the document of the open run: its editor, and the ways to open a file.

#include "gui/app/main_window.h"
#include "gui/app/opener.h"
#include "gui/editor/edit_panel.h"
#include "gui/engine/literal_text.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/acting.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"

#include <QDropEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QSplitter>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView recent_key("recent");
constexpr int recent_max = 10;

QStringList droppedFiles(const QDropEvent& event) {
    QStringList paths;
    for (const QUrl& url : event.mimeData()->urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    return paths;
}

}  // namespace

void MainWindow::connectEditing() {
    setAcceptDrops(true);
    const auto may_edit = [this] {
        return open() && !lesson_->active() ? editing_->document() != nullptr : mayBecomeDocument();
    };
    const auto edit = [this] {
        if (open() && !lesson_->active()) return showEditor(editor_->isHidden());
        if (sandbox() != nullptr) return sandbox()->toggleSettings();
        editor_->showSettings();
        asDocument([this] { showEditor(true); });
    };
    add(CommandGroup::file, u"edit"_s, msg("Edit"), {Qt::Key_F2}, edit,
        {.enabled = may_edit, .checked = [this] {
             return sandbox() != nullptr ? sandbox()->showsSettings()
                                         : open() && !editor_->isHidden();
         }});
    add(CommandGroup::file, u"recent"_s, msg("Open recent…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_O},
        [this] { listRecentFiles(); }, {.enabled = [this] { return !recentFiles().isEmpty(); }});
    connect(editing_, &Editing::changed, this, [this] {
        if (editing_->document() == nullptr && !editor_->isHidden()) showEditor(false);
        commands_.refresh();
    });
    connect(editing_, &Editing::kept, this, &MainWindow::noteRecent);
    connect(editing_, &Editing::failed, this, [this] {
        showEditor(true);
        editor_->showMistake();
    });
    connect(problems_, &ProblemsPanel::fixWanted, editing_, &Editing::addFix);
    acting_->setSaver([this](const QString& file) { return editing_->save(file); },
                      [this] { return editing_->ownFile(); });
}

void MainWindow::flushEditor() { editor_->flush(); }

void MainWindow::showEditor(bool shown) {
    if (shown == !editor_->isHidden()) return;
    editor_->flush();
    editor_->setVisible(shown);
    // The stage keeps at least the width of a small window.
    const bool has_room = !shown || width() >= 168 * grid;
    side_->setVisible(has_room && !workspace_.presenter() && !lesson_->active());
    if (shown) {
        const int text = std::min(has_room ? width() * 3 / 10 : width() * 2 / 5, 64 * grid);
        const int side = std::max(across_->sizes().back(), 40 * grid);
        // A panel that is hidden must keep its width too, or it would come back without any.
        across_->setSizes({text, width() - text - (has_room ? side : 0), side});
        editor_->focusInput();
    } else {
        focusPicture();
    }
    commands_.refresh();
}

void MainWindow::openPath(const QString& path) {
    if (const auto added = lesson_->addSavedAnswers(scenarioFileAt(path))) return say(*added);
    lesson_->close();
    if (ui::opens_as_trace(fromQt(path)))
        openTrace(workspace_, path);
    else if (!openSandbox(path))
        openScenario(path, {});
    noteRecent(path);
}

QStringList MainWindow::recentFiles() const {
    return workspace_.settings().text(recent_key).split(u'\n', Qt::SkipEmptyParts);
}

void MainWindow::noteRecent(const QString& path) {
    if (!QFileInfo(path).isFile()) return;
    QStringList files = recentFiles();
    const QString whole = QFileInfo(path).absoluteFilePath();
    files.removeAll(whole);
    files.prepend(whole);
    workspace_.settings().setValue(recent_key, files.mid(0, recent_max).join(u'\n'));
    commands_.refresh();
}

void MainWindow::listRecentFiles() {
    QMenu* menu = makePopup(this);
    for (const QString& path : recentFiles())
        menu->addAction(literalMenuText(path), this, [this, path] { openPath(path); })
            ->setEnabled(QFileInfo::exists(path));
    menu->popup(mapToGlobal(QPoint(2 * grid, 6 * grid)));
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    if (!droppedFiles(*event).isEmpty()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    const QStringList paths = droppedFiles(*event);
    if (paths.isEmpty()) return;
    if (paths.size() > 1 || top_->page() == TopBar::Page::audit ||
        paths.front().endsWith(u".properties"_s))
        showAudit(paths);
    else
        openPath(paths.front());
}

}  // namespace brokerscope::gui
