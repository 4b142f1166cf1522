// The window and the files that people bring: lessons of their own, a file that is saved while it
// is open, what is wrong with it.

#include "gui/app/file_watch.h"
#include "gui/app/main_window.h"
#include "gui/editor/editing.h"
#include "gui/engine/save_file.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/top_bar.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/lessons/model/find_stop.h"
#include "sim/session/library.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QFileInfo>
#include <QLabel>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

const QString own_key = u"lessons/own"_s;
constexpr int troubles_shown_max = 6;

}  // namespace

void MainWindow::addOwnCommands() {
    const auto file = CommandGroup::file;
    const auto use = [this](const QString& folder) {
        workspace_.settings().setValue(own_key, folder);
        useLessonsOf(folder);
        showStartPage();
    };
    const auto choose = [this, use] {
        askForFiles(this, workspace_.say("Choose a folder of lessons"), QFileDialog::Directory, {},
                    use);
    };
    add(file, u"ownLessons"_s, msg("Add custom lessons…"), {}, choose);
    add(file, u"noOwnLessons"_s, msg("Hide custom lessons"), {}, [use] { use({}); },
        {.enabled = [this] { return !lesson_->own().isEmpty(); }});
    const auto hand_in = [this] {
        askWhereToSave(this, workspace_.say("Save your answers (use your name as the file name)"),
                       toQt(lesson_->progress().name), u"json"_s,
                       [this](const QString& path) { saveAnswers(path); });
    };
    add(file, u"studentId"_s, msg("Student ID…"), {}, [this] {
        lesson_->askForStudent([this] {
            if (lesson_->player() != nullptr && lesson_->player()->lesson().lab)
                lesson_->readAgain();
        });
    });
    add(file, u"saveAnswers"_s, msg("Save your answers…"), {}, hand_in);
    add(file, u"newStudent"_s, msg("Start as another student"), {},
        [this] {
            const Answer<QString> kept = lesson_->startAfresh();
            if (!kept) return say(kept.error());
            noteRecent(*kept);
            showStartPage();
            say(workspace_.say("The earlier answers are first among the recent files."));
        },
        {.enabled = [this] { return !lesson_->progress().lessons.empty(); }});
    const auto begin_lesson = [this] {
        // By its ID if the course has it. Otherwise, opening the file adds it to the course.
        QString name = lesson_here_;
        for (const lesson::Lesson& one : lesson_->library().lessons)
            if (toQt(one.path) == lesson_here_) name = toQt(one.id);
        openLesson(name);
    };
    add(CommandGroup::run, u"beginLesson"_s, msg("Start lesson"), {}, begin_lesson,
        {.enabled = [this] { return open() && !lesson_->active() && !lesson_here_.isEmpty(); },
         .line_before = true});
    const auto copy = [this] {
        const std::string stop =
            sim::lesson::stop_here(workspace_.recording(), workspace_.playback()->position().event);
        if (stop.empty())
            return say(
                workspace_.say("A lesson step cannot stop at this event. Try the next event."));
        QApplication::clipboard()->setText(toQt(stop));
        say(workspace_.say("Copied: {}", toQt(stop)));
    };
    add(CommandGroup::run, u"stopHere"_s, msg("Copy position for a lesson step"),
        {Qt::CTRL | Qt::SHIFT | Qt::Key_C}, copy, {.enabled = [this] { return open(); }});
}

void MainWindow::saveAnswers(const QString& path) {
    lesson::Progress answers = lesson_->progress();
    answers.name = fromQt(QFileInfo(path).completeBaseName());
    workspace_.tellSaved(
        path, saveFile(path, answers.to_json(), FileKind::output, workspace_.language()));
}

void MainWindow::useLessonsOf(const QString& path) {
    lesson_->useOwn(path);
    QStringList troubles;
    for (const std::string& line : lesson_->library().errors) troubles << toQt(line);
    showTroubles(troubles);
    if (start_page_ != nullptr) start_page_->refresh();
}

void MainWindow::useRememberedLessons() {
    if (const QString own = workspace_.settings().text(own_key); QFile::exists(own))
        useLessonsOf(own);
}

QWidget* MainWindow::makeTroubles() {
    watch_ = new FileWatch(this);
    connect(watch_, &FileWatch::changed, this, &MainWindow::onFileChanged);
    troubles_ = new QLabel(this);
    troubles_->setObjectName(u"troubles"_s);
    troubles_->setTextFormat(Qt::PlainText);
    troubles_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    troubles_->setWordWrap(true);
    troubles_->setMargin(2 * grid);
    troubles_->hide();
    return troubles_;
}

void MainWindow::showTroubles(const QStringList& lines) {
    QStringList shown = lines.mid(0, troubles_shown_max);
    if (lines.size() > shown.size())
        shown << workspace_.say("… and {} more", lines.size() - shown.size());
    troubles_->setText(shown.join(u'\n'));
    troubles_->setVisible(!shown.isEmpty());
}

/// The file that is open, and which lesson it has; nothing of a trace.
void MainWindow::followFile() {
    lesson_here_.clear();
    QString path;
    if (const auto* player = lesson_->player()) {
        path = toQt(player->lesson().path);
    } else if (const auto found = sim::find_scenario(fromQt(opened_name_));
               found && !ui::opens_as_trace(*found)) {
        path = toQt(*found);
        if (!lessonsIn(path).isEmpty()) lesson_here_ = path;
    }
    // The library's lessons have the course; there the title needs the room.
    top_->offerLesson(!lesson_here_.isEmpty() && sim::is_path(fromQt(opened_name_)));
    watch_->watch(QFile::exists(path) ? path : QString());
    commands_.refresh();
}

/// Ids of the lessons in a file; what is wrong with it stays in sight until it is mended.
QStringList MainWindow::lessonsIn(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return {};
    const auto lessons = lesson::load_lessons(file.readAll().toStdString(), fromQt(path));
    QStringList ids, troubles;
    if (lessons)
        for (const lesson::Lesson& one : *lessons) ids << toQt(one.id);
    else
        for (const std::string& line : lessons.error().lines()) troubles << toQt(line);
    showTroubles(troubles);
    return ids;
}

void MainWindow::onFileChanged() {
    lessonsIn(watch_->path());
    if (!troubles_->text().isEmpty()) return;  // what was read before stays until it is mended
    if (lesson_->active()) return lesson_->readAgain();
    if (editing_->takeFile()) return;
    if (workspace_.isOpen()) time_when_open_ = workspace_.playback()->time();
    openScenario(opened_name_.isEmpty() ? watch_->path() : opened_name_, opened_variant_);
}

}  // namespace brokerscope::gui
