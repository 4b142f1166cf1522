#include "gui/app/opening.h"

#include "gui/app/file_watch.h"
#include "gui/app/opener.h"
#include "gui/audit/audit_page.h"
#include "gui/editor/editing.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/load.h"
#include "sim/screen/files/opening.h"
#include "sim/session/library.h"
#include "sim/session/sandbox_run.h"

#include <QAction>
#include <QFile>
#include <QFileInfo>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>

#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void Opening::connectPanels() {
    connect(&workspace_, &Workspace::opened, this, &Opening::onOpened);
    connect(&workspace_, &Workspace::failed, this, [this](const QString& why) {
        panels_.say(why);
        if (const QString name = std::exchange(asked_name_, {}); !name.isEmpty())
            openToCorrect(name);
    });
    connect(panels_.top, &TopBar::variantWanted, this, [this](const QString& variant) {
        if (!panels_.editing->showVariant(fromQt(variant))) openScenario(opened_name_, variant);
    });
    connect(&watch_, &FileWatch::changed, this, &Opening::onFileChanged);
    connect(&navigation_, &Navigation::sandboxMade, this, &Opening::connectSandbox);
    connect(&navigation_, &Navigation::auditMade, this, &Opening::connectAudit);
    connect(&navigation_, &Navigation::startPageAsked, this, &Opening::onStartPageAction);
}

void Opening::connectSandbox(SandboxPage* page) {
    connect(page, &SandboxPage::textWanted, this,
            [this] { asDocument([this] { panels_.showEditor(true); }); });
    connect(page, &SandboxPage::lessonWanted, panels_.commands.find(u"next-lesson"_s),
            &QAction::trigger);
    connect(page, &SandboxPage::explanationWanted, this, [this](const sim::sandbox::Focus& focus) {
        asDocument([this, focus] {
            workspace_.playback()->seek(focus.time);
            workspace_.follow(focus.record);
            panels_.showSide(focus.check.empty() ? Side::inspector : Side::problems);
            if (focus.check.empty()) return;
            panels_.problems->goToFirst();
            panels_.problems->chooseCheck(focus.check, focus.record);
        });
    });
}

void Opening::connectAudit(AuditPage* page) {
    connect(page, &AuditPage::watchWanted, this,
            [this](const std::string& text, const std::string& check) {
                openText({text, {}}, false,
                         [this, check] { panels_.problems->chooseCheck(check); });
            });
}

void Opening::openScenario(const QString& scenario, const QString& variant) {
    if (panels_.lesson->active()) panels_.lesson->close();
    asked_name_ = scenario;
    workspace_.open(fromQt(scenario), fromQt(variant));
}

void Opening::openLesson(const QString& name) {
    panels_.lesson->open(fromQt(name));
    // A lesson with many long runs takes seconds, and its panel is not shown yet.
    navigation_.showPage();
}

void Opening::openPath(const QString& path) {
    if (const auto added = panels_.lesson->addSavedAnswers(scenarioFileAt(path)))
        return panels_.say(*added);
    panels_.lesson->close();
    if (ui::opens_as_trace(fromQt(path)))
        openTrace(workspace_, path);
    else if (!openSandbox(path))
        openScenario(path, {});
    navigation_.noteRecent(path);
}

void Opening::openFile() {
    askForFiles(&panels_.window, workspace_.say("Open scenario or trace"),
                QFileDialog::ExistingFile, u"*.yaml *.yml *.trace *.json"_s,
                [this](const QString& path) { openPath(path); });
}

bool Opening::openSandbox(const QString& path) {
    const std::string text = scenarioFileAt(path);
    if (auto saved = sim::sandbox::parse_saved(text)) {
        navigation_.showSandbox();
        panels_.sandbox_page->open(*std::move(saved));
    } else if (const auto continued = sim::parse_continuation(text)) {
        openText(*continued, true);
    } else {
        return false;
    }
    return true;
}

void Opening::openKeptContinuation() {
    const QString key = u"sandbox/continued"_s;
    const QString text = workspace_.settings().text(key);
    const QString path = text.isEmpty() ? QString() : keepUnsaved(u"continued"_s, fromQt(text));
    if (path.isEmpty()) return;
    workspace_.settings().setValue(key, QString());
    openPath(path);
}

void Opening::openText(const sim::Continuation& from, bool keeps_time, std::function<void()> then) {
    workspace_.engine().cancel(job_);
    job_ = workspace_.engine().post(
        [text = from.text](const JobControl& control) -> Answer<RecordingPtr> {
            auto story = scenario::load(text, "scenario");
            if (!story) return std::unexpected(toQt(story.error().lines().front()));
            RecordingPtr made = sim::Recording::make(*std::move(story), {}, control.asker());
            if (made != nullptr && !made->complaint().empty())
                return std::unexpected(toQt(made->complaint()));
            return made;
        },
        [this, from, keeps_time, next = std::move(then), page = panels_.pages->currentWidget(),
         run = workspace_.sharedRecording()](const Answer<RecordingPtr>& made) {
            // The user has gone elsewhere meanwhile.
            if (panels_.pages->currentWidget() != page || workspace_.sharedRecording() != run)
                return;
            if (!made) return Q_EMIT workspace_.failed(made.error());
            if (panels_.lesson->active()) panels_.lesson->close();
            asked_name_.clear();
            asked_text_ = from.text;
            if (keeps_time) time_when_open_ = from.time;
            workspace_.open(*made);
            if (keeps_time) workspace_.viewer().resume(*workspace_.playback(), from);
            if (next) next();
        });
}

void Opening::asDocument(std::function<void()> then) {
    if (SandboxPage* page = panels_.sandbox()) {
        const sim::sandbox::Controls& live = page->controls();
        return openText({live.sandbox().scenario_text(), live.status().now}, true, std::move(then));
    }
    if (!panels_.lesson->active()) return then();
    panels_.lesson->askToReveal([this, next = std::move(then)] {
        const Position at = workspace_.playback()->position();
        workspace_.playback()->pause();
        openText({workspace_.recording().save(), at.time, at.event}, true, next);
    });
}

void Opening::openToCorrect(const QString& path) {
    const std::string text = scenario::decode_text(scenarioFileAt(path));
    const std::optional<std::string> empty =
        sim::stand_in_for(fromQt(path), text, workspace_.language());
    if (!empty || scenario::load(text, fromQt(path))) return;
    openText({*empty, {}}, false, [this, path] {
        opened_name_ = path;
        followFile();
        panels_.showTroubles({});  // the editor lists them
        panels_.editing->beginWithMistake(path);
    });
}

void Opening::useLessonsOf(const QString& path) {
    panels_.lesson->useOwn(path);
    QStringList troubles;
    for (const std::string& line : panels_.lesson->library().errors) troubles << toQt(line);
    panels_.showTroubles(troubles);
    if (panels_.start_page != nullptr) panels_.start_page->refresh();
}

void Opening::listRecentFiles() {
    QMenu* menu = makePopup(&panels_.window);
    for (const QString& path : navigation_.recentFiles())
        menu->addAction(literalMenuText(path), this, [this, path] { openPath(path); })
            ->setEnabled(QFileInfo::exists(path));
    menu->popup(panels_.window.mapToGlobal(QPoint(2 * grid, 6 * grid)));
}

void Opening::onStartPageAction(const ui::Action& action) {
    using enum ui::Verb;
    switch (action.verb) {
        case open_lesson: panels_.lesson->resume(action.value); return navigation_.showPage();
        case open_scenario: return openScenario(toQt(action.value), toQt(action.target));
        case open_recent:
            return openPath(
                navigation_.recentFiles().value(static_cast<qsizetype>(action.number())));
        case open_glossary: return panels_.lesson->showGlossary();
        case save_answers: return panels_.commands.find(u"saveAnswers"_s)->trigger();
        case start_afresh: return panels_.commands.find(u"newStudent"_s)->trigger();
        default: return navigation_.showWorld();
    }
}

void Opening::onOpened() {
    panels_.pages->setCurrentWidget(panels_.down);
    const bool was_named = !asked_name_.isEmpty();
    opened_name_ = std::exchange(asked_name_, {});
    opened_variant_ = toQt(workspace_.recording().scenario().variant);
    if (opened_name_.isEmpty()) opened_name_ = toQt(workspace_.recording().scenario().id);
    panels_.timeline->setInLesson(panels_.lesson->active());
    if (!panels_.lesson->active()) {
        workspace_.setRevealsAll(true);
        panels_.world->restage({});
        panels_.side->setCurrentWidget(panels_.problems);
    }
    if (time_when_open_) panels_.problems->stayHere();
    navigation_.retranslate();
    panels_.world->stage().setFocus();
    if (!panels_.lesson->active()) followFile();
    if (const auto time = std::exchange(time_when_open_, std::nullopt))
        workspace_.playback()->seek(*time);
    if (!panels_.lesson->active())
        panels_.editing->begin(was_named ? watch_.path() : QString(),
                               std::exchange(asked_text_, {}));
}

/// The file that is open, and which lesson it has; nothing of a trace.
void Opening::followFile() {
    lesson_here_.clear();
    QString path;
    if (const auto* player = panels_.lesson->player()) {
        path = toQt(player->lesson().path);
    } else if (const auto found = sim::find_scenario(fromQt(opened_name_));
               found && !ui::opens_as_trace(*found)) {
        path = toQt(*found);
        if (!lessonsIn(path).isEmpty()) lesson_here_ = path;
    }
    // The library's lessons have the course; there the title needs the room.
    panels_.top->offerLesson(!lesson_here_.isEmpty() && sim::is_path(fromQt(opened_name_)));
    watch_.watch(QFile::exists(path) ? path : QString());
    panels_.commands.refresh();
}

/// Ids of the lessons in a file; what is wrong with it stays in sight until it is mended.
QStringList Opening::lessonsIn(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return {};
    const auto lessons = lesson::load_lessons(file.readAll().toStdString(), fromQt(path));
    QStringList ids, troubles;
    if (lessons)
        for (const lesson::Lesson& one : *lessons) ids << toQt(one.id);
    else
        for (const std::string& line : lessons.error().lines()) troubles << toQt(line);
    panels_.showTroubles(troubles);
    return ids;
}

void Opening::onFileChanged() {
    lessonsIn(watch_.path());
    if (!panels_.troubles->text().isEmpty())
        return;  // what was read before stays until it is mended
    if (panels_.lesson->active()) return panels_.lesson->readAgain();
    if (panels_.editing->takeFile()) return;
    if (workspace_.isOpen()) time_when_open_ = workspace_.playback()->time();
    openScenario(opened_name_.isEmpty() ? watch_.path() : opened_name_, opened_variant_);
}

}  // namespace brokerscope::gui
