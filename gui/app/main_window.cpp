#include "gui/app/main_window.h"

#include "gui/audit/audit_page.h"
#include "gui/editor/edit_panel.h"
#include "gui/editor/editing.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"

#include <QApplication>
#include <QDropEvent>
#include <QMimeData>
#include <QStackedWidget>
#include <QUrl>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

QStringList droppedFiles(const QDropEvent& event) {
    QStringList paths;
    for (const QUrl& url : event.mimeData()->urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    return paths;
}

}  // namespace

MainWindow::MainWindow(Workspace& workspace, QWidget* parent)
    : QMainWindow(parent), workspace_(workspace) {
    setObjectName(u"window"_s);
    // Before any button is made: it is polished as soon as somebody asks for its size.
    qApp->installEventFilter(&keys_);
    // Before the panels connect theirs: they measure texts in the new theme's letters.
    connect(&workspace_, &Workspace::themeChanged, &panels_, &WindowPanels::restyle);
    menus_.addFirstCommands();
    panels_.layOut();
    lessons_.addLessonCommands();
    tools_.connectActing();
    lessons_.connectLesson();
    tools_.connectComparison();
    tools_.connectProblems();
    tools_.connectEditing();
    tools_.connectDocuments();
    menus_.addLastCommands();
    opening_.connectPanels();
    panels_.top->fill();
    connect(panels_.pages, &QStackedWidget::currentChanged, &navigation_, &Navigation::showPage);

    connect(&workspace_, &Workspace::moved, this, &MainWindow::onMoved);
    for (const auto signal : {&Workspace::branchesChanged, &Workspace::selectionChanged,
                              &Workspace::speedChanged, &Workspace::revealsChanged})
        connect(&workspace_, signal, &panels_.commands, &Commands::refresh);
    connect(&workspace_, &Workspace::playingChanged, &panels_.commands, &Commands::refresh);
    connect(&workspace_, &Workspace::told, this,
            [this](const QString& what) { panels_.say(what); });
    connect(&workspace_, &Workspace::languageChanged, &navigation_, &Navigation::retranslate);
    connect(&workspace_, &Workspace::presenterChanged, &panels_, &WindowPanels::onPresenter);
    connect(&workspace_, &Workspace::branchesChanged, &navigation_, &Navigation::showPage);
    connect(qApp, &QApplication::focusChanged, &keys_, &WindowKeys::onFocusChanged);
    panels_.restyle();
    navigation_.retranslate();
}

MainWindow::~MainWindow() {
    qApp->removeEventFilter(&keys_);
    qApp->disconnect(&keys_);
    panels_.pages->disconnect(panels_.toast);
}

void MainWindow::onMoved() {
    if (panels_.open() && !workspace_.revealsAll() && !panels_.lesson->active() &&
        workspace_.playback()->at_end())
        workspace_.setRevealsAll(true);
    panels_.commands.refresh();
}

void MainWindow::flushEditor() { panels_.editor->flush(); }

void MainWindow::advance(double seconds) {
    if (panels_.open() && workspace_.playback()->playing()) workspace_.playback()->advance(seconds);
    if (SandboxPage* page = panels_.sandbox()) page->advance(seconds);
    panels_.toast->advance(seconds);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (!panels_.manual && panels_.audit != nullptr && !panels_.audit->mayClose())
        return event->ignore();
    if (!panels_.manual) workspace_.settings().setValue(u"geometry"_s, saveGeometry());
    if (panels_.sandbox_page != nullptr) panels_.sandbox_page->keep();
    panels_.editing->end();
    QMainWindow::closeEvent(event);
    for (QWidget* other : QApplication::topLevelWidgets())
        if (other != this) other->close();
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    panels_.fitTracks();
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    if (!droppedFiles(*event).isEmpty()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    const QStringList paths = droppedFiles(*event);
    if (paths.isEmpty()) return;
    if (paths.size() > 1 || panels_.top->page() == TopBar::Page::audit ||
        paths.front().endsWith(u".properties"_s))
        navigation_.showAudit(paths);
    else
        opening_.openPath(paths.front());
}

}  // namespace brokerscope::gui
