#include "gui/app/navigation.h"

#include "gui/audit/audit_page.h"
#include "gui/canvas/canvas.h"
#include "gui/editor/editing.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/comparison.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "sim/session/library.h"

#include <QFileInfo>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView recent_key("recent");
constexpr int recent_max = 10;

}  // namespace

void Navigation::leaveRun() {
    if (panels_.lesson->active()) panels_.lesson->close();
    if (panels_.open()) workspace_.playback()->pause();
    workspace_.setPresenter(false);
}

void Navigation::showSandbox() {
    if (panels_.sandbox_page == nullptr) {
        panels_.pages->addWidget(
            panels_.sandbox_page =
                new SandboxPage(workspace_, panels_.commands, panels_.manual, &panels_.window));
        connect(panels_.sandbox_page, &SandboxPage::changed, this, &Navigation::showPage);
        connect(panels_.sandbox_page, &SandboxPage::replaced, this,
                [this](const std::string& text) { noteRecent(keepUnsaved(u"sandbox"_s, text)); });
        Q_EMIT sandboxMade(panels_.sandbox_page);
    }
    if (panels_.lesson->active()) panels_.lesson->close();
    if (panels_.open()) {
        workspace_.playback()->pause();
        workspace_.setPresenter(false);
    }
    panels_.pages->setCurrentWidget(panels_.sandbox_page);
    panels_.sandbox_page->setFocus();
    retranslate();
}

void Navigation::showAudit(const QStringList& files) {
    if (panels_.audit == nullptr) {
        panels_.pages->addWidget(panels_.audit = new AuditPage(workspace_, &panels_.window));
        Q_EMIT auditMade(panels_.audit);
    }
    leaveRun();
    panels_.pages->setCurrentWidget(panels_.audit);
    panels_.audit->addFiles(files);
    if (QWidget* text = panels_.audit->widgetOf(u"auditText"_s)) text->setFocus();
}

void Navigation::showStartPage(const QString& question) {
    // A file can be looked at without a library; both doors lead into it.
    if (const std::string why = sim::why_no_library(); !why.empty()) {
        panels_.say(toQt(why));
        return;
    }
    if (panels_.start_page == nullptr) {
        panels_.start_page = new StartPage(workspace_, panels_.lesson->library(),
                                           panels_.lesson->progress(), &panels_.window);
        connect(panels_.start_page, &StartPage::asked, this, &Navigation::startPageAsked);
        connect(panels_.start_page, &StartPage::progressChanged, panels_.lesson,
                &LessonPanel::saveProgress);
        panels_.pages->addWidget(panels_.start_page);
    }
    leaveRun();
    panels_.pages->setCurrentWidget(panels_.start_page);
    panels_.start_page->showCourse(question);
    showPage();
}

void Navigation::showLibrary() {
    showStartPage();
    if (panels_.start_page == nullptr) return;  // there is no library, and the window has said so
    std::vector<std::string> names;
    for (const QString& path : recentFiles()) names.push_back(fromQt(QFileInfo(path).fileName()));
    panels_.start_page->showLibrary(std::move(names));
    showPage();
}

void Navigation::showWorld() {
    panels_.pages->setCurrentWidget(panels_.down);
    panels_.world->stage().setFocus();
    retranslate();
}

void Navigation::showPage() {
    using Page = TopBar::Page;
    const QString title = panels_.openTitle();
    Page page = panels_.lesson->active() ? Page::lesson : Page::run;
    if (panels_.sandbox() != nullptr) page = Page::sandbox;
    if (panels_.audit != nullptr && panels_.pages->currentWidget() == panels_.audit)
        page = Page::audit;
    if (panels_.start_page != nullptr && panels_.pages->currentWidget() == panels_.start_page)
        page = panels_.start_page->showsLibrary() ? Page::library : Page::course;
    panels_.top->showPage(page, panels_.lesson->state() == LessonState::preparing
                                    ? workspace_.say("Preparing the lesson…")
                                    : title);
    panels_.top->setVisible(!workspace_.presenter() ||
                            panels_.pages->currentWidget() != panels_.down);
    panels_.window.setWindowTitle(
        title.isEmpty() ? u"Brokerscope"_s : literalWindowTitle(title) + u" — Brokerscope"_s);
    panels_.commands.refresh();
}

void Navigation::retranslate() {
    panels_.commands.retranslate(workspace_.language());
    panels_.side->setTabText(1, workspace_.say("Inspector"));
    panels_.bottom->setTabText(0, workspace_.say("Events"));
    panels_.bottom->setTabText(1, workspace_.say("Details"));
    panels_.bottom->setTabText(2, workspace_.say("Bytes"));
    panels_.bottom->setTabText(3, workspace_.say("Search"));
    if (panels_.bottom->count() > bottom_always)
        panels_.bottom->setTabText(bottom_always, workspace_.say("Differences"));
    panels_.chapters->setAccessibleName(workspace_.say("Chapters"));
    panels_.chapters->refresh();
    panels_.timeline->canvas().setAccessibleName(workspace_.say("Timeline"));
    if (panels_.comparison->comparing())
        panels_.world->setTitles(panels_.comparison->firstTitle(),
                                 panels_.comparison->secondTitle());
    else
        panels_.world->setTitles(panels_.lesson->titleOf(false), panels_.lesson->titleOf(true));
    showPage();
}

QStringList Navigation::recentFiles() const {
    return workspace_.settings().text(recent_key).split(u'\n', Qt::SkipEmptyParts);
}

void Navigation::noteRecent(const QString& path) {
    if (!QFileInfo(path).isFile()) return;
    QStringList files = recentFiles();
    const QString whole = QFileInfo(path).absoluteFilePath();
    files.removeAll(whole);
    files.prepend(whole);
    workspace_.settings().setValue(recent_key, files.mid(0, recent_max).join(u'\n'));
    panels_.commands.refresh();
}

}  // namespace brokerscope::gui
