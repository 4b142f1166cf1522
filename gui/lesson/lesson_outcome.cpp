// The parts of a lesson's view that are told afterwards: outcome, figures, verdicts, the end.

#include "gui/engine/literal_text.h"
#include "gui/lesson/answer_button.h"
#include "gui/lesson/lesson_view.h"
#include "gui/lesson/setting_boxes.h"
#include "gui/widgets/mistake_color.h"
#include "gui/widgets/style.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

namespace brokerscope::gui {

using sim::lesson::Phase;
using sim::lesson::Screen;

namespace {

constexpr Translatable how_to_act = msg(
    "Choose a moment with the timeline or the ← and → keys. Then pick a fault above the stage, and "
    "click its target.");

QString coloured(const QString& text, QColor colour) {
    return QStringLiteral("<span style=\"color:%1\"><b>%2</b></span>").arg(colour.name(), text);
}

}  // namespace

/// What this comparison adds to the lesson's table. All of it is drawn in place of the world.
QString LessonView::tableOf(const Screen& screen) const {
    const QString cell = QStringLiteral("<td align=right>&nbsp;&nbsp;%1</td>");
    QString lines = QStringLiteral("<tr><td></td><td></td>%1%2<td></td></tr>")
                        .arg(cell.arg(workspace_.say("before")), cell.arg(workspace_.say("now")));
    for (const sim::lesson::FigureRow& row : screen.figures) {
        if (row.line != screen.figures.front().line) break;
        lines +=
            QStringLiteral("<tr><td>%1</td><td>&nbsp;&nbsp;%2</td>%3%4%5</tr>")
                .arg(toQt(row.line).toHtmlEscaped(), toQt(row.name).toHtmlEscaped(),
                     cell.arg(toQt(row.first).toHtmlEscaped()),
                     cell.arg(toQt(row.second).toHtmlEscaped()),
                     cell.arg(QStringLiteral("<b>%1</b>").arg(toQt(row.factor).toHtmlEscaped())));
    }
    return QStringLiteral("<table cellpadding=0>%1</table>").arg(lines);
}

QString LessonView::html(const std::vector<sim::lesson::Line>& lines) const {
    using sim::lesson::Tone;
    const sim::scene::Theme& theme = workspace_.theme();
    QStringList rows;
    for (const sim::lesson::Line& line : lines) {
        QStringList phrases;
        for (const auto& [runs, tone] : line) {
            const QString text = html(runs);
            phrases << (tone == Tone::good      ? coloured(text, colourOf(theme.good))
                        : tone == Tone::mistake ? coloured(text, mistakeOf(theme))
                        : tone == Tone::strong  ? QStringLiteral("<b>%1</b>").arg(text)
                                                : text);
        }
        rows << phrases.join(QLatin1Char(' '));
    }
    return rows.join(QStringLiteral("<br>"));
}

void LessonView::showOutcome(const Screen& screen) {
    const Playback* playback = workspace_.playback();
    setText(outcome_, playback == nullptr ? QString()
                                          : html(sim::lesson::outcome_lines(
                                                screen, {playback->recording(), playback->view()},
                                                workspace_.language())));

    const bool has_table = !screen.figures.empty() && !screen.figures.front().line.empty();
    if (has_table) {
        setText(side_, tableOf(screen));
        return;
    }
    // A column a figure: two rows of values, however many figures there are.
    QString names = QStringLiteral("<tr><td>%1</td>").arg(workspace_.say("final result"));
    QString first = QStringLiteral("<tr><td>%1</td>").arg(workspace_.say("left"));
    QString second = QStringLiteral("<tr><td>%1</td>").arg(workspace_.say("right"));
    const QString cell = QStringLiteral("<td align=right>&nbsp;&nbsp;%1</td>");
    for (const sim::lesson::FigureRow& row : screen.figures) {
        names += cell.arg(toQt(row.name).toHtmlEscaped());
        first += cell.arg(toQt(row.first).toHtmlEscaped());
        second += cell.arg(QStringLiteral("<b>%1</b>").arg(toQt(row.second).toHtmlEscaped()));
    }
    QString table;
    if (!screen.figures.empty())
        table = QStringLiteral("<table cellpadding=1>%1</tr>%2</tr>%3</tr></table>")
                    .arg(names, first, second);
    setText(side_, table);
}

void LessonView::showChallenge(const Screen& screen, const LessonNote& note) {
    const bool exploring = note.explored >= 0;
    explored_->setVisible(exploring);
    if (exploring) explored_->setValue(static_cast<int>(note.explored * 1000));
    settings_->show(
        screen.phase == Phase::trying ? screen.choices : std::vector<sim::lesson::SettingChoice>(),
        screen.chosen, screen.acts_max);
    if (!screen.tries) return;
    const std::string searching = fromQt(note.exploring);
    const std::string& language = workspace_.language();
    setText(
        side_,
        html(sim::lesson::challenge_lines(
            screen,
            fromQt(workspace_.say(how_to_act) +
                   (screen.is_lab ? QString() : workspace_.say(" Press N if it cannot be done."))),
            exploring ? &searching : nullptr, language)));
}

void LessonView::showEnd(const Screen& screen) {
    if (screen.phase != Phase::finished) return;
    setText(caption_, html(screen.takeaway));
    // Both columns are used: below the sentence that stays in mind there is room.
    QString left;
    QString right;
    const auto section = [&](QString& text, const Translatable& title, const QString& body) {
        if (!body.isEmpty())
            text += QStringLiteral("<p><b>%1</b> %2</p>").arg(workspace_.say(title), body);
    };
    section(right, msg("On a real cluster:"), html(screen.signs));
    const auto joined = [](const std::vector<std::string>& all) {
        QString words;
        for (const std::string& one : all)
            words += (words.isEmpty() ? QString() : QStringLiteral(", ")) + toQt(one);
        return words.toHtmlEscaped();
    };
    section(left, msg("Settings:"), joined(screen.settings));
    section(left, msg("Log messages:"), joined(screen.says));
    section(right, msg("≈ Simplified here:"), html(screen.simplified));
    setText(outcome_, left);
    setText(side_, right);
}

void LessonView::showButtons(const Screen& screen, const LessonNote& note) {
    const bool over = screen.phase == Phase::finished;
    const bool exploring = note.explored >= 0;
    const auto set = [](QPushButton* button, const QString& text, bool visible) {
        button->setText(text);
        button->setAccessibleName(text);
        button->setVisible(visible);
    };
    set(return_, workspace_.say("Back to lesson"), screen.yours);
    if (screen.stop_missing)
        setText(outcome_,
                coloured(workspace_.say(
                             "After your change, the event this step waits for no longer happens."),
                         accentOf(workspace_.theme())));
    const bool trying = screen.tries && screen.phase == Phase::trying;
    set(again_, workspace_.say("Start over"), trying);
    again_->setEnabled(screen.attempts > 0);
    set(leave_, workspace_.say("Skip"), trying);
    set(stop_, workspace_.say("Stop search"), exploring);
    set(hint_, workspace_.say("Hint ({})", screen.hints_left),
        screen.hints_left > 0 && (screen.phase == Phase::asking || screen.phase == Phase::trying));
    set(impossible_, workspace_.say("It cannot be done"), screen.may_say_impossible && !exploring);
    set(back_, workspace_.say("Back"), screen.can_go_back);
    set(course_, workspace_.say("Course"), over);
    set(practise_, workspace_.say("Practice with new numbers"), over && !screen.is_lab);
    set(next_, workspace_.say("Next lesson"), over && !note.next_title.isEmpty());
    next_->setToolTip(literalToolTip(note.next_title));
    Translatable on = msg("Next");
    if (screen.phase == Phase::going) on = msg("Jump ahead");
    if (screen.being_judged) on = msg("Show result");
    // Greyed while an answer or an act is waited for, so that it never moves.
    set(go_on_, workspace_.say(on), !over && !screen.yours && !submit_->isVisibleTo(this));
    go_on_->setEnabled(screen.can_go_on && (!trying || screen.being_judged));
    keepPlaces();
}

}  // namespace brokerscope::gui
