// The parts of a lesson's view that are told afterwards: outcome, figures, verdicts, the end.

#include "gui/engine/literal_text.h"
#include "gui/lesson/answer_button.h"
#include "gui/lesson/lesson_view.h"
#include "gui/lesson/setting_boxes.h"
#include "gui/widgets/mistake_color.h"
#include "gui/widgets/style.h"
#include "sim/actions/acts.h"
#include "sim/lesson/model/challenge_words.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>

namespace brokerscope::gui {

using sim::lesson::Phase;
using sim::lesson::QuestionKind;
using sim::lesson::Runs;
using sim::lesson::Screen;
using sim::scene::Bilingual;

namespace {

constexpr Bilingual how_to_act{
    "Pick a moment with the timeline or the ← and → keys. Then right-click an object, or select it "
    "with Tab or ↑ and ↓ and press Shift+Enter. Press N if it cannot be done.",
    "用时间线或 ← 和 → 键选好时刻，再右键点击对象，或用 Tab 或 ↑ 和 ↓ 选中后按 Shift+Enter。"
    "认为做不到就按 N。"};

/// `record:orders/0@broker-1#2` for people: `order 3`.
QString entityName(const QString& entity, const Workspace& workspace) {
    QString id = entity.section(QLatin1Char(':'), 1);
    if (!entity.startsWith(QStringLiteral("record:"))) return id;
    const QString record = toQt(workspace.recordOf(fromQt(entity)));
    if (!record.isEmpty() && id.startsWith(QStringLiteral("orders/")))
        return workspace.say({"order %1", "订单 %1"}).arg(record.section(QLatin1Char('/'), -1));
    if (!record.isEmpty()) return record;
    const QString node = id.section(QLatin1Char('@'), 1).section(QLatin1Char('#'), 0, 0);
    const QString offset = id.section(QLatin1Char('#'), 1);
    const Bilingual place{"offset %2 on %1", "%1 上的偏移量 %2"};
    return workspace.say(place).arg(node, offset);
}

/// What was pointed at, as what is right is called: who means a broker may click what lies on it.
QString pointedAt(const Screen& screen, const Workspace& workspace) {
    const bool nodes =
        !screen.right_points.empty() && screen.right_points.front().starts_with("node:");
    return entityName(toQt(nodes ? sim::node_under(screen.pointed) : screen.pointed), workspace)
        .toHtmlEscaped();
}

QString coloured(const QString& text, QColor colour) {
    return QStringLiteral("<span style=\"color:%1\"><b>%2</b></span>").arg(colour.name(), text);
}

/// The number, or the things to point at, that were right; empty if it was a choice.
QString rightOf(const Screen& screen, const Workspace& workspace) {
    if (screen.kind == QuestionKind::number && screen.right_number)
        return QString::number(*screen.right_number);
    QString right;
    if (screen.kind != QuestionKind::point) return right;
    for (const std::string& point : screen.right_points) {
        if (point.starts_with("record:") && !right.isEmpty()) break;
        right += (right.isEmpty() ? QString() : QStringLiteral(", ")) +
                 entityName(toQt(point), workspace).toHtmlEscaped();
    }
    return right;
}

}  // namespace

/// What this comparison adds to the lesson's table. All of it is drawn in place of the world.
QString LessonView::tableOf(const Screen& screen) const {
    const QString cell = QStringLiteral("<td align=right>&nbsp;&nbsp;%1</td>");
    QString lines = QStringLiteral("<tr><td></td><td></td>%1%2<td></td></tr>")
                        .arg(cell.arg(say({"before", "原来"})), cell.arg(say({"now", "现在"})));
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

/// What was pointed at, and what is right unless that is it alone.
QString LessonView::pointing(const Screen& screen, const QString& right) const {
    const QString pointed = pointedAt(screen, workspace_);
    if (!screen.right.value_or(false))
        return say({"You chose %1. The correct answer is %2.", "你点了 %1，实际是 %2。"})
            .arg(pointed, right);
    if (screen.right_points.size() > 1)
        return say({"You chose %1. The correct answers are %2.", "你点了 %1，对的有 %2。"})
            .arg(pointed, right);
    return say({"You chose %1.", "你点了 %1。"}).arg(pointed);
}

void LessonView::showOutcome(const Screen& screen) {
    const sim::scene::Theme& theme = workspace_.theme();
    QString text;
    if (screen.phase == Phase::going && screen.number)
        text = say({"You answered %1.", "你答 %1。"}).arg(*screen.number);
    if (screen.phase == Phase::going && !screen.pointed.empty())
        text = say({"You chose %1.", "你点了 %1。"})
                   .arg(entityName(toQt(screen.pointed), workspace_).toHtmlEscaped());
    const QString right = screen.phase == Phase::told ? rightOf(screen, workspace_) : QString();
    if (!right.isEmpty() && !screen.right)
        text = say({"The correct answer is %1.", "是 %1。"}).arg(right);
    if (screen.phase == Phase::told && screen.right) {
        text =
            *screen.right
                ? coloured(say({"✓ Correct.", "✓ 你说对了。"}), colourOf(theme.good))
                : coloured(say({"✗ Not quite.", screen.moved ? "✗ 结果并非如此。" : "✗ 不太对。"}),
                           mistakeOf(theme));
        if (screen.number && !right.isEmpty())
            text += QStringLiteral(" ") +
                    say({"You answered %1. The correct answer is %2.", "你答 %1，实际是 %2。"})
                        .arg(*screen.number)
                        .arg(right);
        if (!screen.pointed.empty() && !right.isEmpty())
            text += QStringLiteral(" ") + pointing(screen, right);
        for (const sim::lesson::AnswerRow& row : screen.answers)
            if (!row.why.empty()) text += QStringLiteral(" ") + html(row.why);
    }
    if (!screen.reveal.empty())
        text += (text.isEmpty() ? QString() : QStringLiteral("<br>")) + html(screen.reveal);
    if (!screen.debrief.empty())
        text += (text.isEmpty() ? QString() : QStringLiteral("<br>")) + html(screen.debrief);
    setText(outcome_, text);

    const bool has_table = !screen.figures.empty() && !screen.figures.front().line.empty();
    if (has_table) {
        setText(side_, tableOf(screen));
        return;
    }
    // A column a figure: two rows of values, however many figures there are.
    QString names = QStringLiteral("<tr><td>%1</td>").arg(say({"final result", "最终"}));
    QString first = QStringLiteral("<tr><td>%1</td>").arg(say({"left", "左"}));
    QString second = QStringLiteral("<tr><td>%1</td>").arg(say({"right", "右"}));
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

QString LessonView::judgedText(const Screen& screen) const {
    const sim::scene::Theme& theme = workspace_.theme();
    if (!screen.judged) return {};
    const sim::lesson::Judged& judged = *screen.judged;
    // After a wrong "It cannot be done", the run is not the student's.
    const Bilingual reached =
        screen.explored.empty()
            ? Bilingual{"✓ Goal reached.", "✓ 达成目标。"}
            : Bilingual{"✓ This solution reaches the goal.", "✓ 这种解法达成了目标。"};
    QString text = judged.reached ? coloured(say(reached), colourOf(theme.good))
                                  : coloured(say({"✗ Not yet.", "✗ 还没达成。"}), mistakeOf(theme));
    const std::string& language = workspace_.language();
    for (const sim::lesson::Finding& finding : judged.goal)
        text += QStringLiteral("<br>%1 %2")
                    .arg(finding.holds ? coloured(QStringLiteral("✓"), colourOf(theme.good))
                                       : coloured(QStringLiteral("✗"), mistakeOf(theme)),
                         toQt(sim::lesson::goal_words(finding, language)).toHtmlEscaped());
    const auto wordOf = [&](const std::string& act) {
        return toQt(sim::lesson::act_words(act, language));
    };
    for (const sim::lesson::ActUse& act : judged.acts) {
        if (act.vacuous)
            text +=
                QStringLiteral("<br>") + say({"This action had no effect and does not count: %1.",
                                              "没有影响任何东西，不算数：%1。"})
                                             .arg(wordOf(act.word));
        if (!act.allowed)
            text += QStringLiteral("<br>") +
                    say({"Not allowed here: %1.", "这里不允许：%1。"}).arg(wordOf(act.word));
    }
    if (std::ranges::any_of(judged.acts, &sim::lesson::ActUse::is_undone))
        text += QStringLiteral("<br>") +
                (judged.shown_at ? say({"The view shows the moment before the cluster recovers.",
                                        "画面停在一切恢复工作之前的那一刻。"})
                                 : say({"All faults end when the run ends, so the view shows the "
                                        "recovered cluster.",
                                        "结束时一切都会恢复工作，画面显示的是那一刻。"}));
    if (judged.used > judged.acts_max)
        text += QStringLiteral("<br>") +
                say({"Too many actions: you used %1, and the limit is %2.", "操作过多：%1 / %2。"})
                    .arg(judged.used)
                    .arg(judged.acts_max);
    return text;
}

void LessonView::showChallenge(const Screen& screen, const LessonNote& note) {
    const bool exploring = note.explored >= 0;
    explored_->setVisible(exploring);
    if (exploring) explored_->setValue(static_cast<int>(note.explored * 1000));
    settings_->show(
        screen.phase == Phase::trying ? screen.choices : std::vector<sim::lesson::SettingChoice>(),
        screen.chosen, screen.acts_max);
    if (!screen.tries) return;
    QString allowed;
    for (const std::string& act : screen.allowed)
        allowed += (allowed.isEmpty() ? QString() : QStringLiteral(" · ")) +
                   toQt(sim::lesson::act_words(act, workspace_.language()));
    if (!screen.choices.empty())
        allowed += (allowed.isEmpty() ? QString() : QStringLiteral(" · ")) +
                   say({"change a setting", "更改一项配置"});
    QString text = say({"Allowed actions (at most %1): %2", "最多 %1 个操作：%2"})
                       .arg(screen.acts_max)
                       .arg(allowed);
    // A claim that was refuted: the solution is playing, or has played.
    const bool refuted = !screen.explored.empty() && (screen.being_judged || screen.judged);
    if (refuted)
        text =
            QStringLiteral("%1 <b>%2</b>")
                .arg(coloured(say({"✗ Not quite.", "✗ 不太对。"}), mistakeOf(workspace_.theme())),
                     toQt(screen.explored).toHtmlEscaped());
    if (screen.attempts == 0 && screen.phase == Phase::trying && !screen.being_judged &&
        !screen.allowed.empty())
        text += QStringLiteral("<br>") + say(how_to_act);
    const QString judged = judgedText(screen);
    if (!judged.isEmpty()) text += QStringLiteral("<br>") + judged;
    if (exploring)
        text += QStringLiteral("<br>") + note.exploring.toHtmlEscaped();
    else if (!screen.explored.empty() && !refuted)
        text += QStringLiteral("<br><b>%1</b>").arg(toQt(screen.explored).toHtmlEscaped());
    setText(side_, text);
}

void LessonView::showEnd(const Screen& screen) {
    if (screen.phase != Phase::finished) return;
    setText(caption_, html(screen.takeaway));
    // Both columns are used: below the sentence that stays in mind there is room.
    QString left;
    QString right;
    const auto section = [&](QString& text, const Bilingual& title, const QString& body) {
        if (!body.isEmpty()) text += QStringLiteral("<p><b>%1</b> %2</p>").arg(say(title), body);
    };
    section(right, {"On a real cluster:", "在真实集群中："}, html(screen.signs));
    const auto joined = [](const std::vector<std::string>& all) {
        QString words;
        for (const std::string& one : all)
            words += (words.isEmpty() ? QString() : QStringLiteral(", ")) + toQt(one);
        return words.toHtmlEscaped();
    };
    section(left, {"Settings:", "配置："}, joined(screen.settings));
    section(left, {"Log messages:", "日志会写："}, joined(screen.says));
    section(right, {"≈ Simplified here:", "≈ 这里的简化："}, html(screen.simplified));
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
    set(return_, say({"Back to lesson", "回到课程"}), screen.yours);
    if (screen.stop_missing)
        setText(outcome_,
                coloured(say({"After your change, the event this step waits for no longer happens.",
                              "按你的改动，这一课要等的事件不会发生。"}),
                         accentOf(workspace_.theme())));
    const bool trying = screen.tries && screen.phase == Phase::trying;
    set(again_, say({"Start over", "从头再试"}), trying);
    again_->setEnabled(screen.attempts > 0);
    set(leave_, say({"Skip", "跳过"}), trying);
    set(stop_, say({"Stop search", "停止搜索"}), exploring);
    set(hint_, say({"Hint (%1)", "提示（%1）"}).arg(screen.hints_left),
        screen.hints_left > 0 && (screen.phase == Phase::asking || screen.phase == Phase::trying));
    set(impossible_, say({"It cannot be done", "这做不到"}),
        screen.may_say_impossible && !exploring);
    set(back_, say({"Back", "返回"}), screen.can_go_back);
    set(course_, say({"Course", "课程目录"}), over);
    set(practise_, say({"Practice with new numbers", "换一组数据再练"}), over);
    set(next_, say({"Next lesson", "下一课"}), over && !note.next_title.isEmpty());
    next_->setToolTip(literalToolTip(note.next_title));
    Bilingual on{"Next", "继续"};
    if (screen.phase == Phase::going) on = {"Jump ahead", "跳到下一处"};
    if (screen.being_judged) on = {"Show result", "看结果"};
    // Greyed while an answer or an act is waited for, so that it never moves.
    set(go_on_, say(on), !over && !screen.yours && !submit_->isVisibleTo(this));
    go_on_->setEnabled(screen.can_go_on && (!trying || screen.being_judged));
    keepPlaces();
}

}  // namespace brokerscope::gui
