#include "gui/lesson/teacher_window.h"

#include "gui/lesson/lesson_panel.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"

#include <QFormLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QScreen>
#include <QShortcut>
#include <QSpinBox>
#include <QTextBrowser>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope::gui {

using sim::lesson::PageStep;

namespace {

constexpr int hands_max = 999;

QString textOf(const sim::lesson::Runs& runs) {
    return toQt(sim::lesson::plain(runs)).toHtmlEscaped();
}

bool hasAnswers(const PageStep& step) { return !step.question.empty() && !step.answers.empty(); }

}  // namespace

TeacherWindow::TeacherWindow(Workspace& workspace, LessonPanel& lesson)
    : workspace_(workspace), lesson_(lesson) {
    setObjectName(QStringLiteral("teacher"));
    resize(560, 680);
    text_ = new QTextBrowser(this);
    text_->setObjectName(QStringLiteral("teacherText"));
    text_->setOpenLinks(false);
    hands_title_ = new QLabel(this);
    hands_ = new QWidget(this);
    hands_rows_ = new QFormLayout(hands_);
    hands_rows_->setContentsMargins(0, 0, 0, 0);
    hands_rows_->setLabelAlignment(Qt::AlignLeft);
    auto* column = new QVBoxLayout(this);
    column->addWidget(text_, 1);
    column->addWidget(hands_title_);
    column->addWidget(hands_);
    // The key that opened it closes it, whichever window has the keys.
    for (const QKeySequence& key :
         {QKeySequence(Qt::CTRL | Qt::Key_N), QKeySequence(Qt::Key_Escape)})
        connect(new QShortcut(key, this), &QShortcut::activated, this, &QWidget::hide);
    connect(&lesson_, &LessonPanel::stepChanged, this, &TeacherWindow::refresh);
    connect(&lesson_, &LessonPanel::closed, this, &TeacherWindow::refresh);
    connect(&workspace_, &Workspace::languageChanged, this, &TeacherWindow::refresh);
}

void TeacherWindow::showBeside(const QWidget& window) {
    for (const QScreen* other : QGuiApplication::screens())
        if (other != window.screen()) move(other->availableGeometry().topLeft() + QPoint(40, 40));
    show();
    raise();
}

void TeacherWindow::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
    Q_EMIT shownChanged();
}

void TeacherWindow::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    Q_EMIT shownChanged();
}

void TeacherWindow::refresh() {
    setWindowTitle(workspace_.say("Teacher window"));
    if (!isVisible()) return;
    const sim::lesson::LessonPlayer* player = lesson_.player();
    if (player == nullptr) {
        askForHands(nullptr, 0);
        text_->setHtml(workspace_.say("Start a lesson to see its notes."));
        return;
    }
    if (!page_ || prepared_ != player->shared().get() || language_ != workspace_.language()) {
        prepared_ = player->shared().get();
        language_ = workspace_.language();
        page_ = sim::lesson::page_of(player->prepared(), lesson_.library().glossary, language_);
        asked_ = SIZE_MAX;
    }
    const std::vector<PageStep>& steps = page_->steps;
    const std::size_t now = player->step();
    QString html = QStringLiteral("<p><b>%1</b> · ").arg(toQt(page_->title).toHtmlEscaped());
    if (now < steps.size()) {
        html += QStringLiteral("%1 / %2</p>").arg(now + 1).arg(steps.size()) + told(steps[now]);
        if (now + 1 < steps.size()) {
            const PageStep& next = steps[now + 1];
            html += QStringLiteral("<p><b>%1</b> %2</p>")
                        .arg(workspace_.say("Next:"),
                             textOf(next.question.empty() ? next.text : next.question));
        }
    } else {
        html +=
            workspace_.say("End") + QStringLiteral("</p><p>%1</p>").arg(textOf(page_->takeaway));
        html += countedHands();
    }
    if (!page_->notes.empty())
        html += QStringLiteral("<hr><p><b>%1</b> %2</p>")
                    .arg(workspace_.say("Notes:"), textOf(page_->notes));
    text_->setHtml(html);
    askForHands(now < steps.size() ? &steps[now] : nullptr, now);
}

/// What is on, with what the class does not see yet.
QString TeacherWindow::told(const PageStep& step) const {
    const auto part = [](const QString& title, const QString& body) {
        return body.isEmpty() ? QString() : QStringLiteral("<p><b>%1</b> %2</p>").arg(title, body);
    };
    QString html = QStringLiteral("<p style=\"font-size:large\">%1</p>")
                       .arg(textOf(step.question.empty() ? step.text : step.question));
    QString answers;
    for (const sim::lesson::PageAnswer& answer : step.answers) {
        const QString why =
            answer.why.empty() ? QString() : QStringLiteral(" — ") + textOf(answer.why);
        answers += QStringLiteral("<li>%1%2%3</li>")
                       .arg(answer.right ? QStringLiteral("<b>✓ ") : QString(), textOf(answer.text),
                            answer.right ? QStringLiteral("</b>") + why : why);
    }
    if (!answers.isEmpty()) html += QStringLiteral("<ol>%1</ol>").arg(answers);
    if (step.number) html += part(workspace_.say("Correct answer:"), QString::number(*step.number));
    QString points;
    for (const std::string& point : step.points)
        points += (points.isEmpty() ? QString() : QStringLiteral(", ")) +
                  toQt(point).section(QLatin1Char(':'), 1).toHtmlEscaped();
    html += part(workspace_.say("Correct answer:"), points);
    html += part(workspace_.say("Outcome:"), textOf(step.reveal));
    QString hints;
    for (const sim::lesson::Runs& hint : step.hints)
        hints += QStringLiteral("<li>%1</li>").arg(textOf(hint));
    if (!hints.isEmpty())
        html += QStringLiteral("<p><b>%1</b></p><ul>%2</ul>").arg(workspace_.say("Hints:"), hints);
    return html;
}

/// A row for each answer, kept as long as the question stands.
void TeacherWindow::askForHands(const PageStep* step, std::size_t number) {
    const bool asks = step != nullptr && hasAnswers(*step);
    hands_title_->setVisible(asks);
    hands_->setVisible(asks);
    hands_title_->setText(
        workspace_.say("Enter the votes for each answer. The class sees them with the result."));
    if (!asks || asked_ == number) return;
    asked_ = number;
    while (hands_rows_->rowCount() > 0) hands_rows_->removeRow(0);
    const std::vector<int> counted = lesson_.hands(number);
    for (std::size_t i = 0; i < step->answers.size(); ++i) {
        auto* box = new QSpinBox(hands_);
        box->setObjectName(QStringLiteral("hands%1").arg(i + 1));
        box->setButtonSymbols(QAbstractSpinBox::NoButtons);
        box->setRange(0, hands_max);
        box->setFixedWidth(72);
        box->setValue(i < counted.size() ? counted[i] : 0);
        const QString answer = toQt(sim::lesson::plain(step->answers[i].text));
        box->setAccessibleName(answer);
        connect(box, &QSpinBox::valueChanged, this,
                [this, number, i](int hands) { lesson_.countHands(number, i, hands); });
        hands_rows_->addRow(box,
                            plainLabel(hands_, QStringLiteral("%1  %2").arg(i + 1).arg(answer)));
    }
}

/// How the class has voted, question by question.
QString TeacherWindow::countedHands() const {
    QString rows;
    for (std::size_t i = 0; i < page_->steps.size(); ++i) {
        const PageStep& step = page_->steps[i];
        const std::vector<int> counted = lesson_.hands(i);
        int all = 0;
        int right = 0;
        for (std::size_t k = 0; k < std::min(counted.size(), step.answers.size()); ++k) {
            all += counted[k];
            right += step.answers[k].right ? counted[k] : 0;
        }
        if (all > 0)
            rows += QStringLiteral("<li>%1<br><b>%2</b></li>")
                        .arg(textOf(step.question),
                             workspace_.say("{} of {} votes were correct", right, all));
    }
    return rows.isEmpty() ? rows : QStringLiteral("<ol>%1</ol>").arg(rows);
}

}  // namespace brokerscope::gui
