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
#include "gui/widgets/style.h"

#include <QDropEvent>
#include <QFileInfo>
#include <QMenu>
#include <QMimeData>
#include <QSplitter>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView recent_key("recent");
constexpr int recent_max = 10;

QStringList recentFiles(const Settings& settings) {
    return settings.text(recent_key).split(u'\n', Qt::SkipEmptyParts);
}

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
        editor_->showSettings();
        asDocument([this] { showEditor(true); });
    };
    add(CommandGroup::file, u"edit"_s, msg("Edit"), {Qt::Key_F2}, edit,
        {.enabled = may_edit, .checked = [this] { return open() && !editor_->isHidden(); }});
    add(CommandGroup::file, u"recent"_s, msg("Open recent…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_O},
        [this] { listRecentFiles(); },
        {.enabled = [this] { return !recentFiles(workspace_.settings()).isEmpty(); }});
    connect(editing_, &Editing::changed, this, [this] {
        if (editing_->document() == nullptr && !editor_->isHidden()) showEditor(false);
        commands_.refresh();
    });
    connect(editing_, &Editing::kept, this, &MainWindow::noteRecent);
    connect(editing_, &Editing::told, this, [this](const QString& what) { say(what); });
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
    const bool has_room = !shown || width() >= 190 * grid;
    side_->setVisible(has_room && !workspace_.presenter() && !lesson_->active());
    if (shown) {
        const int text = std::min(width() * 2 / 5, 64 * grid);
        const int side = has_room ? side_->width() : 0;
        across_->setSizes({text, width() - text - side, side});
        editor_->setFocus();
    } else {
        focusPicture();
    }
    commands_.refresh();
}

void MainWindow::openPath(const QString& path) {
    if (const auto added = lesson_->addSavedAnswers(scenarioFileAt(path))) return say(*added);
    lesson_->close();
    if (isTraceFile(path))
        openTrace(workspace_, path);
    else if (!openSandbox(path))
        openScenario(path, {});
    noteRecent(path);
}

void MainWindow::noteRecent(const QString& path) {
    if (!QFileInfo(path).isFile()) return;
    QStringList files = recentFiles(workspace_.settings());
    const QString whole = QFileInfo(path).absoluteFilePath();
    files.removeAll(whole);
    files.prepend(whole);
    workspace_.settings().set(recent_key, files.mid(0, recent_max).join(u'\n'));
    commands_.refresh();
}

void MainWindow::listRecentFiles() {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QString& path : recentFiles(workspace_.settings()))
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
