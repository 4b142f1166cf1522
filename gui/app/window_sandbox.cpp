// The window and its sandbox: the first screen, and the ways from it and back to it.

#include "gui/app/main_window.h"
#include "gui/audit/audit_page.h"
#include "gui/editor/editing.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/acting.h"
#include "gui/panels/comparison.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/sandbox/share_dialog.h"
#include "gui/widgets/style.h"
#include "sim/screen/inspector/inspection.h"
#include "sim/session/sandbox_run.h"

#include <QSplitter>
#include <QStackedWidget>
#include <QUrl>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void MainWindow::makeSandbox() {
    pages_->addWidget(sandbox_ = new SandboxPage(workspace_, commands_, manual_, this));
    connect(sandbox_, &SandboxPage::changed, this, &MainWindow::showPage);
    connect(sandbox_, &SandboxPage::replaced, this,
            [this](const std::string& text) { noteRecent(keepUnsaved(u"sandbox"_s, text)); });
    connect(sandbox_, &SandboxPage::textWanted, this,
            [this] { asDocument([this] { showEditor(true); }); });
    connect(sandbox_, &SandboxPage::lessonWanted, commands_.find(u"next-lesson"_s),
            &QAction::trigger);
    connect(sandbox_, &SandboxPage::explanationWanted, this,
            [this](const sim::sandbox::Focus& focus) {
                asDocument([this, focus] {
                    workspace_.playback()->seek(focus.time);
                    workspace_.follow(focus.record);
                    showSide(focus.check.empty() ? Side::inspector : Side::problems);
                    if (focus.check.empty()) return;
                    problems_->goToFirst();
                    problems_->chooseCheck(focus.check, focus.record);
                });
            });
}

QString MainWindow::linkFragment() const {
    if (sandbox() != nullptr) return sandbox()->linkFragment();
    if (const auto* player = lesson_->player())
        return u"#lesson=%1&step=%2"_s.arg(toQt(player->lesson().id))
            .arg(player->pictured_step() + 1);
    const sim::RunDocument* document = editing_->document();
    std::string shown = workspace_.viewer().shown() + workspace_.inspection().shown();
    if (const sim::Problems* found = problems_->problems(); found != nullptr && found->chosen())
        shown +=
            fmt::format(" problem={} about={}", found->chosen_id().value_or(0), found->record());
    shown += fmt::format(" event={} axis={}", workspace_.playback()->position().event.value,
                         timeline_->axis().halvings());
    shown += bottomShown(Bottom::events)  ? " tab=events"
             : sideShown(Side::inspector) ? " tab=inspector"
                                          : "";
    QString link = u"#at=%1"_s.arg(workspace_.playback()->time().ns);
    const auto put = [&](const QString& key, const QString& value) {
        link += u'&' + key + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value));
    };
    put(u"shows"_s, toQt(shown));
    put(u"variant"_s, toQt(portable_variant(document, workspace_.recording())));
    if (comparison_->comparing()) {
        put(u"title"_s, comparison_->firstTitle());
        put(u"besideTitle"_s, comparison_->secondTitle());
        put(u"beside"_s, packed(comparison_->second()->save()));
    }
    put(u"text"_s, packed(portable_text(document, workspace_.recording())));
    return link;
}

void MainWindow::addPageCommands() {
    using Page = TopBar::Page;
    const auto file = CommandGroup::file;
    const auto tab_of = [this](Page list, Page one) {
        return When{.checked = [this, list, one] {
            const bool is_sandbox = top_->page() == Page::run && open() &&
                                    sim::is_sandbox(workspace_.recording().scenario());
            return is_sandbox ? list == Page::sandbox : top_->page() == list || top_->page() == one;
        }};
    };
    add(file, u"doors"_s, msg("Home"), {Qt::ALT | Qt::Key_Home}, [this] { showStartPage(); });
    add(
        file, u"sandbox"_s, msg("Sandbox"), {Qt::CTRL | Qt::Key_Home}, [this] { showSandbox(); },
        tab_of(Page::sandbox, Page::sandbox));
    add(
        file, u"door-course"_s, msg("Course"), {}, [this] { showStartPage(); },
        tab_of(Page::course, Page::lesson));
    add(
        file, u"door-library"_s, msg("Library"), {}, [this] { showLibrary(); },
        tab_of(Page::library, Page::run));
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
        flushEditor();
        if (open() && !editing_->errors().empty()) return say(workspace_.say(correct_it_first));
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
        page = start_page_->showsLibrary() ? Page::library : Page::course;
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
        sandbox_->open(*std::move(saved));
    } else if (const auto continued = sim::parse_continuation(text)) {
        openText(*continued, true);
    } else {
        return false;
    }
    return true;
}

SandboxPage* MainWindow::sandbox() const {
    return pages_->currentWidget() == sandbox_ ? sandbox_ : nullptr;
}

}  // namespace brokerscope::gui
