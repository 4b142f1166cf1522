#include "gui/home/lesson_row.h"

#include "gui/engine/text.h"
#include "gui/widgets/style.h"
#include "sim/lessons/model/tracks.h"

#include <QHBoxLayout>
#include <QLabel>

namespace brokerscope::gui {

using sim::lesson::Lesson;
using sim::lesson::Module;

std::vector<const Lesson*> inOrder(const sim::lesson::Library& library, std::string_view track) {
    std::vector<const Lesson*> lessons;
    for (const Module& module : modules_of(library.course, track))
        for (const std::string& id : module.lessons)
            if (const Lesson* lesson = library.find(id)) lessons.push_back(lesson);
    return lessons;
}

LessonSign::State stateOf(const Lesson& lesson, const sim::lesson::Progress& progress) {
    if (progress.has_failed(lesson.id)) return LessonSign::State::begun;
    if (progress.finished(lesson.id)) return LessonSign::State::finished;
    const auto at = progress.lessons.find(lesson.id);
    const bool begun = at != progress.lessons.end() && at->second.step > 0;
    return begun ? LessonSign::State::begun : LessonSign::State::untouched;
}

QString minutesOf(const Lesson& lesson, const Workspace& workspace) {
    const QString number = QString::number(lesson.minutes);
    return (lesson.lab ? workspace.say("Lab · ") : QString()) + number + workspace.say(" min");
}

namespace {

/// The title, and below it the question that the lesson answers, unless the title asks it already.
QVBoxLayout* wordsOf(const Lesson& lesson, const QString& title, bool next,
                     const Workspace& workspace, QWidget* row) {
    auto* words = new QVBoxLayout;
    words->setSpacing(0);
    words->addWidget(
        wrapped(title, next ? QStringLiteral("heading") : QStringLiteral("title"), row));
    const QString question = toQt(lesson.question.in(workspace.language()));
    if (!question.isEmpty() && question != title)
        words->addWidget(wrapped(question, QStringLiteral("quiet"), row));
    return words;
}

}  // namespace

CardButton* lessonRow(const Lesson& lesson, LessonSign::State state, bool next,
                      const Workspace& workspace) {
    auto* row = new CardButton(QStringLiteral("lesson-") + toQt(lesson.id),
                               next ? QStringLiteral("next") : QStringLiteral("row"));
    const QString title = toQt(lesson.title.in(workspace.language()));
    const bool has_failed = lesson.lab && state == LessonSign::State::begun;
    QString spoken = title + QStringLiteral(", ") + minutesOf(lesson, workspace);
    if (state == LessonSign::State::finished)
        spoken += workspace.say(", completed");
    else if (has_failed)
        spoken += workspace.say(" ✗ not passed");
    else if (state == LessonSign::State::begun)
        spoken += workspace.say(", in progress");
    row->setAccessibleName(spoken);
    row->setAccessibleDescription(toQt(lesson.question.in(workspace.language())));
    auto* cells = new QHBoxLayout(row);
    const int around = next ? 2 * grid : grid;
    cells->setContentsMargins(grid * 3 / 2, around, grid * 3 / 2, around);
    cells->setSpacing(grid * 3 / 2);
    cells->addWidget(new LessonSign(state, next, workspace.theme(), row));
    cells->addLayout(wordsOf(lesson, title, next, workspace, row), 1);
    if (next) {
        auto* word = new QLabel(workspace.say("up next"), row);
        word->setObjectName(QStringLiteral("title"));
        word->setAttribute(Qt::WA_TransparentForMouseEvents);
        cells->addWidget(word);
    }
    auto* minutes = new QLabel(
        minutesOf(lesson, workspace) + (has_failed ? workspace.say(" ✗ not passed") : QString()),
        row);
    minutes->setObjectName(QStringLiteral("quiet"));
    minutes->setAttribute(Qt::WA_TransparentForMouseEvents);
    cells->addWidget(minutes);
    return row;
}

}  // namespace brokerscope::gui
