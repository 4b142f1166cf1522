// The ways from a text, a lesson or the live sandbox to a document, and the tools that every
// document has.

#include "gui/app/main_window.h"
#include "gui/audit/audit_page.h"
#include "gui/editor/editing.h"
#include "gui/engine/text.h"
#include "gui/engine/truncated.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/dialogs.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/results/search_panel.h"
#include "gui/sandbox/sandbox_page.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/load.h"

#include <QSplitter>
#include <QStackedWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

bool MainWindow::isDocument() const {
    return workspace_.isOpen() && showsResults(workspace_) && !lesson_->active() &&
           !workspace_.actsElsewhere();
}

/// A lab would show its hidden fault, and nothing that is done outside it is graded.
bool MainWindow::mayBecomeDocument() const {
    const bool is_lab = lesson_->player() != nullptr && lesson_->player()->lesson().lab;
    return sandbox() != nullptr || (open() && !workspace_.recording().was_served() && !is_lab);
}

void MainWindow::openText(const sim::Continuation& from, bool keeps_time,
                          std::function<void()> then) {
    workspace_.engine().cancel(opening_);
    opening_ = workspace_.engine().post(
        [text = from.text](const JobControl& control) -> Answer<RecordingPtr> {
            auto story = scenario::load(text, "scenario");
            if (!story) return std::unexpected(toQt(story.error().lines().front()));
            RecordingPtr made = sim::Recording::make(*std::move(story), {}, control.asker());
            if (made != nullptr && !made->complaint().empty())
                return std::unexpected(toQt(made->complaint()));
            return made;
        },
        [this, from, keeps_time, next = std::move(then), page = pages_->currentWidget(),
         run = workspace_.sharedRecording()](const Answer<RecordingPtr>& made) {
            // The user has gone elsewhere meanwhile.
            if (pages_->currentWidget() != page || workspace_.sharedRecording() != run) return;
            if (!made) return Q_EMIT workspace_.failed(made.error());
            if (lesson_->active()) lesson_->close();
            asked_name_.clear();
            asked_text_ = from.text;
            if (keeps_time) time_when_open_ = from.time;
            workspace_.open(*made);
            if (keeps_time) workspace_.viewer().resume(*workspace_.playback(), from);
            if (next) next();
        });
}

void MainWindow::asDocument(std::function<void()> then) {
    if (SandboxPage* page = sandbox()) {
        const sim::sandbox::Controls& live = page->controls();
        return openText({live.sandbox().scenario_text(), live.status().now}, true, std::move(then));
    }
    if (!lesson_->active()) return then();
    lesson_->askToReveal([this, next = std::move(then)] {
        const Position at = workspace_.playback()->position();
        workspace_.playback()->pause();
        openText({workspace_.recording().save(), at.time, at.event}, true, next);
    });
}

void MainWindow::openToCorrect(const QString& path) {
    const std::string text = scenario::decode_text(scenarioFileAt(path));
    const std::optional<std::string> empty =
        sim::stand_in_for(fromQt(path), text, workspace_.language());
    if (!empty || scenario::load(text, fromQt(path))) return;
    openText({*empty, {}}, false, [this, path] {
        opened_name_ = path;
        followFile();
        showTroubles({});  // the editor lists them
        editing_->beginWithMistake(path);
    });
}

void MainWindow::prolong() {
    const Position at = workspace_.playback()->position();
    const sim::Continuation longer = continuation_of(workspace_.recording(), at.time, at.event);
    editing_->change(prolonged(editing_->document(), longer.text),
                     fromQt(workspace_.say("longer")));
}

void MainWindow::findRecord() {
    askForRecord(workspace_, this, [this](const sim::FoundRecord& record) {
        problems_->stayHere();
        world_->restage(record.staging());
        workspace_.playback()->seek(record.event);
        workspace_.follow(record.name);
        if (!workspace_.presenter()) showSide(Side::inspector);
    });
}

void MainWindow::searchFaults() {
    const bool was_shown = bottomShown(Bottom::search);
    showBottom(Bottom::search);
    if (!was_shown) down_->setSizes({height() * 3 / 5, height() * 2 / 5});
    search_->search();
}

void MainWindow::connectDocuments() {
    world_->setIsDocument([this] { return isDocument(); });
    connect(world_, &WorldPanel::findWanted, this, &MainWindow::findRecord);
    connect(problems_, &ProblemsPanel::searchWanted, this, &MainWindow::searchFaults);
    connect(problems_, &ProblemsPanel::prolongWanted, this,
            [this] { asDocument([this] { prolong(); }); });
    const auto show_first = [this] {
        showSide(Side::problems);
        problems_->goToFirst();
    };
    connect(search_, &SearchPanel::minimized, this, [this, show_first](const std::string& text) {
        const sim::RunDocument own = editing_->document() != nullptr
                                         ? editing_->whole()
                                         : sim::RunDocument{.text = workspace_.recording().save()};
        editing_->change(as_view_of(own, text), fromQt(workspace_.say("minimized")), show_first);
    });
    connect(search_, &SearchPanel::subjectWanted, this, [this, show_first] {
        editing_->change(*editing_->whole().subject, fromQt(workspace_.say("yours")), show_first);
    });
    const When in_document{.enabled = [this] { return open() && isDocument(); },
                           .needs_trace = true};
    add(
        CommandGroup::run, u"searchFaults"_s, msg("Search for faults"), {Qt::Key_F3},
        [this] { searchFaults(); }, in_document);
    add(CommandGroup::view, u"find"_s, msg("Find a record…"), {Qt::CTRL | Qt::Key_F},
        [this] { findRecord(); },
        {.enabled = [this] { return open() && isDocument() && world_->shows() != sim::View::disk; },
         .needs_trace = true});
    add(CommandGroup::run, u"continue"_s, msg("Keep the cluster running"),
        {Qt::CTRL | Qt::Key_Return}, [this] { asDocument([this] { prolong(); }); },
        {.enabled = [this] { return open() && mayBecomeDocument(); }});
}

void MainWindow::showAudit(const QStringList& files) {
    if (audit_ == nullptr) {
        pages_->addWidget(audit_ = new AuditPage(workspace_, this));
        connect(audit_, &AuditPage::watchWanted, this,
                [this](const std::string& text, const std::string& check) {
                    openText({text, {}}, false, [this, check] { problems_->chooseCheck(check); });
                });
    }
    leaveRun();
    pages_->setCurrentWidget(audit_);
    audit_->addFiles(files);
    if (QWidget* text = audit_->widgetOf(u"auditText"_s)) text->setFocus();
}

void MainWindow::openKeptContinuation() {
    const QString key = u"sandbox/continued"_s;
    const QString text = workspace_.settings().text(key);
    const QString path = text.isEmpty() ? QString() : keepUnsaved(u"continued"_s, fromQt(text));
    if (path.isEmpty()) return;
    workspace_.settings().setValue(key, QString());
    openPath(path);
}

}  // namespace brokerscope::gui
