// The window and its sandbox: the first screen, and the ways from it and back to it.

#include "gui/app/main_window.h"
#include "gui/audit/audit_page.h"
#include "gui/editor/editing.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/acting.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/sandbox/share_dialog.h"

#include <QSplitter>
#include <QStackedWidget>
#include <QUrl>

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
    connect(sandbox_, &SandboxPage::searchWanted, top_, &TopBar::focusSearch);
    connect(sandbox_, &SandboxPage::problemsWanted, this, [this](const sim::sandbox::Focus& focus) {
        asDocument([this, focus] {
            workspace_.playback()->seek(focus.time);
            workspace_.follow(focus.record);
            showSide(focus.check.empty() ? Side::follow : Side::problems);
            if (focus.check.empty()) return;
            problems_->goToFirst();
            problems_->chooseCheck(focus.check);
        });
    });
    connect(sandbox_, &SandboxPage::faultsWanted, this,
            [this](const QString& entity, QPoint global) {
                asDocument([=, this] { acting_->showMenu(entity, global); });
            });
}

QString MainWindow::linkFragment() const {
    if (sandbox() != nullptr) return sandbox()->linkFragment();
    if (const auto* player = lesson_->player())
        return u"#lesson=%1&step=%2"_s.arg(toQt(player->lesson().id))
            .arg(player->pictured_step() + 1);
    const sim::RunDocument* document = editing_->document();
    std::string shown = workspace_.viewer().shown();
    if (const sim::Problems* found = problems_->problems(); found != nullptr && found->chosen())
        shown += fmt::format(" problem={} about={}", found->chosen().value_or(0), found->record());
    const auto escaped = [](const std::string& text) {
        return QString::fromLatin1(QUrl::toPercentEncoding(toQt(text)));
    };
    return u"#at=%1"_s.arg(workspace_.playback()->time().ns) + u"&shows="_s + escaped(shown) +
           u"&variant="_s + escaped(portable_variant(document, workspace_.recording())) +
           u"&text=%1"_s.arg(packed(portable_text(document, workspace_.recording())));
}

void MainWindow::addPageCommands() {
    using Page = TopBar::Page;
    const auto file = CommandGroup::file;
    const auto tab_of = [this](Page list, Page one) {
        return When{.checked = [this, list, one] {
            const bool is_sandbox =
                top_->page() == Page::run && open() && isSandbox(workspace_.recording());
            return is_sandbox ? list == Page::sandbox : top_->page() == list || top_->page() == one;
        }};
    };
    add(file, u"doors"_s, msg("Home"), {Qt::ALT | Qt::Key_Home}, [this] { showStartPage(); });
    add(
        file, u"sandbox"_s, msg("Sandbox"), {Qt::CTRL | Qt::Key_Home}, [this] { showSandbox(); },
        tab_of(Page::sandbox, Page::sandbox));
    add(
        file, u"door-course"_s, msg("Course"), {}, [this] { showCourse(); },
        tab_of(Page::course, Page::lesson));
    // Without the library of scenarios there is no home screen, and the window has said so.
    const auto library = [this] {
        showStartPage();
        if (start_page_ != nullptr) start_page_->showLibrary();
    };
    add(file, u"door-library"_s, msg("Library"), {}, library, tab_of(Page::library, Page::run));
    add(
        file, u"door-audit"_s, msg("Audit"), {}, [this] { showAudit(); },
        tab_of(Page::audit, Page::audit));
    const auto learn = [this] {
        showStartPage();
        if (start_page_ != nullptr && start_page_->nextLesson() != nullptr)
            openLesson(toQt(start_page_->nextLesson()->id));
    };
    add(CommandGroup::help, u"next-lesson"_s, msg("New to Kafka? Start here"), {}, learn);

    add(file, u"share"_s, msg("Share link…"), {},
        [this] {
            // Its embed code plays a lesson's step to the result.
            lesson_->askToReveal([this] { shareDialog(workspace_, linkFragment(), this)->open(); });
        },
        {.enabled = [this] { return mayBecomeDocument() || lesson_->player() != nullptr; },
         .line_before = true});
    const auto save = [this] {
        sandbox() != nullptr ? sandbox()->press("button:save") : acting_->askWhereToSave();
    };
    add(file, u"saveScenario"_s, msg("Save run…"), {Qt::CTRL | Qt::Key_S}, save,
        {.enabled = [this] { return open() || sandbox() != nullptr; }});
}

void MainWindow::showPage() {
    using Page = TopBar::Page;
    const QString title = openTitle();
    Page page = lesson_->active() ? Page::lesson : Page::run;
    if (sandbox() != nullptr) page = Page::sandbox;
    if (audit_ != nullptr && pages_->currentWidget() == audit_) page = Page::audit;
    if (start_page_ != nullptr && pages_->currentWidget() == start_page_)
        page = start_page_->page() == StartPage::Page::course    ? Page::course
               : start_page_->page() == StartPage::Page::library ? Page::library
                                                                 : Page::home;
    top_->showPage(page, lesson_->state() == LessonState::preparing
                             ? workspace_.say("Preparing the lesson…")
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
    const std::string text = scenarioFileAt(path);
    if (auto saved = sim::sandbox::parse_saved(text)) {
        showSandbox();
        // The file is about to become the sandbox that is kept for the next start.
        if (const std::string own = sandbox_->workReplacedBy(*saved); !own.empty() && !manual_)
            noteRecent(keepUnsaved(u"sandbox"_s, own));
        sandbox_->open(*std::move(saved));
    } else if (const auto continued = sim::parse_continuation(text)) {
        openText(*continued, true);
    } else {
        return false;
    }
    return true;
}

SandboxPage* MainWindow::sandbox() const {
    return sandbox_ != nullptr && pages_->currentWidget() == sandbox_ ? sandbox_ : nullptr;
}

}  // namespace brokerscope::gui
