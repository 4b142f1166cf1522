// The window and its sandbox: the first screen, and the ways from it and back to it.

#include "gui/app/main_window.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/acting.h"
#include "gui/panels/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/sandbox/share_dialog.h"

#include <QSplitter>
#include <QStackedWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void MainWindow::makeSandbox() {
    sandbox_ = new SandboxPage(workspace_, manual_, this);
    pages_->addWidget(sandbox_);
    connect(sandbox_, &SandboxPage::told, this, [this](const QString& what) {
        say(what);
        showPage();
    });
    connect(sandbox_, &SandboxPage::changed, this, &MainWindow::showPage);
    connect(sandbox_, &SandboxPage::continued, this, &MainWindow::showSandbox);
    connect(sandbox_, &SandboxPage::searchWanted, top_, &TopBar::focusSearch);
    connect(sandbox_, &SandboxPage::explained, this, [this](const QString& check) {
        showSide(check.isEmpty() ? Side::follow : Side::problems);
        if (!check.isEmpty()) problems_->chooseCheck(fromQt(check));
    });
}

void MainWindow::addPageCommands() {
    using Page = TopBar::Page;
    const auto file = CommandGroup::file;
    const auto tab_of = [this](Page list, Page one) {
        return When{
            .checked = [this, list, one] { return top_->page() == list || top_->page() == one; }};
    };
    add(file, u"doors"_s, {"Home", "首页"}, {Qt::ALT | Qt::Key_Home}, [this] { showStartPage(); });
    add(
        file, u"sandbox"_s, {"Sandbox", "沙盒"}, {Qt::CTRL | Qt::Key_Home},
        [this] { showSandbox(); }, tab_of(Page::sandbox, Page::continued));
    add(
        file, u"door-course"_s, {"Course", "课程"}, {}, [this] { showCourse(); },
        tab_of(Page::course, Page::lesson));
    // Without the library of scenarios there is no home screen, and the window has said so.
    const auto library = [this] {
        showStartPage();
        if (start_page_ != nullptr) start_page_->showLibrary();
    };
    add(file, u"door-library"_s, {"Library", "场景库"}, {}, library,
        tab_of(Page::library, Page::run));
    const auto learn = [this] {
        showStartPage();
        if (start_page_ != nullptr && start_page_->nextLesson() != nullptr)
            openLesson(toQt(start_page_->nextLesson()->id));
    };
    add(CommandGroup::help, u"next-lesson"_s,
        {"New to Kafka? Start here", "初学 Kafka？从这里开始"}, {}, learn);

    const auto carry_over = [this] {
        if (sandbox_ == nullptr) makeSandbox();
        workspace_.playback()->pause();
        sandbox_->continueFrom(sim::sandbox::continuation_of(
            workspace_.recording(), workspace_.playback()->position(), world_->staging()));
        top_->showPage(top_->page(), workspace_.say({"Preparing the sandbox…", "正在准备沙盒……"}));
    };
    add(file, u"continue"_s, {"Open in sandbox", "在沙盒中打开"}, {Qt::CTRL | Qt::Key_Return},
        carry_over,
        {.enabled =
             [this] {  // It would show a hidden fault, and nothing done there is graded.
                 const bool is_lab =
                     lesson_->player() != nullptr && lesson_->player()->lesson().lab;
                 return open() && !workspace_.recording().was_served() && !is_lab;
             },
         .line_before = true});
    add(file, u"share"_s, {"Share link…", "分享链接…"}, {},
        [this] {
            const auto* player = lesson_->player();
            const QString fragment = sandbox() != nullptr
                                         ? sandbox()->linkFragment()
                                         : u"#lesson=%1&step=%2"_s.arg(toQt(player->lesson().id))
                                               .arg(player->pictured_step() + 1);
            shareDialog(workspace_, fragment, this)->open();
        },
        {.enabled = [this] { return sandbox() != nullptr || lesson_->player() != nullptr; }});
    const auto save = [this] {
        sandbox() != nullptr ? sandbox()->press("button:save") : acting_->askWhereToSave();
    };
    add(file, u"saveScenario"_s, {"Save run…", "保存这次运行…"}, {Qt::CTRL | Qt::Key_S}, save,
        {.enabled = [this] { return open() || sandbox() != nullptr; }});
}

void MainWindow::showPage() {
    using Page = TopBar::Page;
    const QString title = openTitle();
    Page page = lesson_->active() ? Page::lesson : Page::run;
    if (sandbox() != nullptr) page = title.isEmpty() ? Page::sandbox : Page::continued;
    if (start_page_ != nullptr && pages_->currentWidget() == start_page_)
        page = start_page_->page() == StartPage::Page::course    ? Page::course
               : start_page_->page() == StartPage::Page::library ? Page::library
                                                                 : Page::home;
    top_->showPage(page, lesson_->state() == LessonState::preparing
                             ? workspace_.say({"Preparing the lesson…", "正在准备课程……"})
                             : title);
    top_->setVisible(!workspace_.presenter() || pages_->currentWidget() != down_);
    setWindowTitle(title.isEmpty() ? u"Brokerscope"_s
                                   : literalWindowTitle(title) + u" — Brokerscope"_s);
    commands_.refresh();
}

void MainWindow::showSandbox() {
    if (sandbox_ == nullptr) makeSandbox();
    if (lesson_->active()) lesson_->close();
    if (open()) {
        workspace_.playback()->pause();
        workspace_.setPresenter(false);
    }
    pages_->setCurrentWidget(sandbox_);
    sandbox_->setFocus();
    retranslate();
}

bool MainWindow::openSandbox(const QString& path) {
    const std::string saved = savedSandboxAt(path);
    if (saved.empty()) return false;
    showSandbox();
    sandbox_->open(saved);
    return true;
}

SandboxPage* MainWindow::sandbox() const {
    return sandbox_ != nullptr && pages_->currentWidget() == sandbox_ ? sandbox_ : nullptr;
}

}  // namespace brokerscope::gui
