// The panel's widgets. See problems_panel.h.

#include "gui/engine/literal_text.h"
#include "gui/engine/truncated.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/style.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/screen/problems/problem_words.h"
#include "sim/tell/report/account_text.h"

#include <QApplication>
#include <QGridLayout>
#include <QLabel>
#include <QProgressBar>
#include <QScrollArea>
#include <QScrollBar>

#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

/// A line of `column` that can be copied.
QLabel* addParagraph(QBoxLayout& column, const QString& text, const QString& name = {}) {
    QLabel* label = wrapped(text, name);
    label->setAttribute(Qt::WA_TransparentForMouseEvents, false);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setFocusPolicy(Qt::NoFocus);
    label->setContentsMargins(grid, 0, grid, 0);
    column.addWidget(label);
    label->setHidden(text.isEmpty());
    return label;
}

template <class Slot>
QPushButton* panelButton(const QString& name, const QString& text, const Slot& slot) {
    auto* button = new QPushButton(text);
    button->setObjectName(name);
    QObject::connect(button, &QPushButton::clicked, button, slot);
    return button;
}

template <class Slot>
CardButton* headingButton(const QString& name, const QString& text, const QString& style,
                          const Slot& slot) {
    auto* button = new CardButton(name, u"row"_s);
    button->setAccessibleName(text);
    auto* line = new QHBoxLayout(button);
    line->setContentsMargins(grid, grid / 2, grid, grid / 2);
    line->addWidget(wrapped(text, style, button));
    QObject::connect(button, &QPushButton::clicked, button, slot);
    return button;
}

std::pair<QFrame*, QVBoxLayout*> panelCard() {
    auto* card = new QFrame;
    card->setObjectName(u"fix"_s);
    auto* rows = new QVBoxLayout(card);
    rows->setContentsMargins(grid / 2, grid, grid / 2, grid);
    rows->setSpacing(grid / 2);
    return {card, rows};
}

}  // namespace

void ProblemsPanel::retheme() {
    const sim::scene::Theme& theme = workspace_.theme();
    setStyleSheet(cardStyleOf(theme) +
                  uR"(
QScrollArea, QWidget#problemList { background: %1; }
QLabel#problem { color: %2; font-weight: bold; font-size: %6px; }
QFrame#fix { background: %3; border: 1px solid %4; border-radius: 8px; margin: 4px; }
QPushButton[kind="row"]:checked { background: %5; }
QPushButton#applyFix { background: %7; color: %1; font-weight: bold; }
QPushButton[kind="record"] { padding: 2px 6px; }
)"_s.arg(colourOf(theme.panel).name(), colourOf(theme.violation).name(),
                  colourOf(theme.ground).name(), hairlineOf(theme).name(),
                  colourOf(theme.attention_tint).name(), QString::number(qRound(theme.text)),
                  colourOf(theme.ink).name()));
}

/// In a low window, the cause needs the room.
bool ProblemsPanel::pinsFix() const { return height() >= 64 * grid; }

void ProblemsPanel::fill() {
    // Each widget is made anew, so the keyboard's place is kept by its name.
    const QWidget* focus = QApplication::focusWidget();
    const QString focused =
        focus != nullptr && isAncestorOf(focus) ? focus->objectName() : QString();
    for (QWidget* old : {scroll_->takeWidget(), std::exchange(pinned_, nullptr)})
        if (old != nullptr) {
            old->hide();
            old->setParent(nullptr);
            old->deleteLater();  // one of its buttons may have caused this
        }
    steps_.clear();
    progress_ = nullptr;
    was_pinned_ = pinsFix();
    auto* page = new QWidget;
    page->setObjectName(u"problemList"_s);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(grid, grid, grid, grid);
    column->setSpacing(grid * 3 / 4);
    if (const sim::Problems* found = problems()) {
        if (found->recording() == fixed_.lock()) addParagraph(*column, fixed_result_, u"pass"_s);
        for (std::size_t i = 0; i < found->list().size(); ++i) addProblem(*column, i);
        addSummary(*column);
    } else if (workspace_.isOpen()) {
        addParagraph(*column,
                     workspace_.say(job_ != 0 ? msg("Looking for problems…")
                                    : ui::is_truncated(workspace_.recording())
                                        ? ui::truncated_notice
                                        : msg("Problems are listed when the run has ended.")),
                     u"quiet"_s);
    }
    column->addStretch();
    scroll_->setWidget(page);
    if (pinned_ != nullptr) layout()->addWidget(pinned_);
    markStep();
    if (QWidget* again = focused.isEmpty() ? nullptr : findChild<QWidget*>(focused))
        again->setFocus(Qt::TabFocusReason);
}

void ProblemsPanel::addProblem(QBoxLayout& column, std::size_t place) {
    if (!problems_) return;
    const sim::ListedProblem& problem = problems_->list()[place];
    const bool is_open = problems_->chosen() == place;
    column.addWidget(headingButton(
        u"problem-%1"_s.arg(place + 1), (is_open ? u""_s : u"› "_s) + toQt(title_of(problem)),
        is_open ? u"problem"_s : QString(), [this, place] { choose(place); }));
    if (is_open) addDetails(column, problem);
}

void ProblemsPanel::addDetails(QBoxLayout& column, const sim::ListedProblem& problem) {
    const sim::Diagnosis* diagnosis = problems_ ? problems_->diagnosis() : nullptr;
    if (problems_) addParagraph(column, toQt(problems_->headline()), u"headline"_s);
    if (diagnosis != nullptr) {
        addParagraph(column, toQt(diagnosis->cause), u"cause"_s);
        addSteps(column, *diagnosis);
    }
    if (QWidget* card = job_ != 0 ? progressCard() : fixCard(); card != nullptr && was_pinned_)
        pinned_ = card;
    else if (card != nullptr)
        column.addWidget(card);
    addRecords(column);
    if (!can_be_rerun(problem)) return;
    column.addWidget(panelButton(
        u"link"_s, workspace_.say("All reruns and Kafka's logs"),
        [this, check = toQt(problem.question.check)] { Q_EMIT explanationWanted(check); }));
}

void ProblemsPanel::addSteps(QBoxLayout& column, const sim::Diagnosis& diagnosis) {
    auto* rows = new QVBoxLayout;
    rows->setSpacing(0);
    column.addLayout(rows);
    for (const sim::Diagnosis::Step& step : diagnosis.steps) {
        const QString time = toQt(sim::scene::clock_text(step.time));
        auto* button = new CardButton(u"step-%1"_s.arg(steps_.size() + 1), u"row"_s);
        button->setCheckable(true);
        button->setAccessibleName(time + u' ' + toQt(step.text));
        auto* line = new QHBoxLayout(button);
        line->setContentsMargins(grid, grid / 2, grid, grid / 2);
        QLabel* clock = wrapped(time, u"quiet"_s, button);
        clock->setWordWrap(false);
        clock->setMinimumWidth(std::max(7 * grid, clock->sizeHint().width()));
        clock->setAlignment(Qt::AlignRight | Qt::AlignTop);
        line->addWidget(clock);
        line->addWidget(wrapped(toQt(step.text), {}, button), 1);
        connect(button, &QPushButton::clicked, this, [this, event = step.event] {
            goes_there_ = false;
            showOnStage();
            workspace_.playback()->seek(event);
            markStep();
        });
        rows->addWidget(steps_.emplace_back(button));
    }
}

void ProblemsPanel::markStep() {
    if (!problems_ || problems_->recording() != workspace_.sharedRecording()) return;
    const auto current = problems_->step_at(workspace_.playback()->position().event);
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        // A panel that has just been filled keeps its cause in view.
        if (current == i && !steps_[i]->isChecked() && steps_[i]->isVisible() &&
            workspace_.playback()->position() != left_at_)
            scroll_->ensureWidgetVisible(steps_[i], 0, 0);
        steps_[i]->setChecked(current == i);
    }
}

void ProblemsPanel::addRecords(QBoxLayout& column) {
    constexpr int columns = 2;
    if (!problems_) return;
    const std::vector<std::string> records = problems_->harmed_records();
    if (records.empty()) return;
    auto* cells = new QGridLayout;
    cells->setContentsMargins(grid, 0, grid, 0);
    column.addLayout(cells);
    for (int i = 0; const std::string& record : records) {
        QPushButton* button = panelButton(
            u"record-"_s + toQt(record), literalMenuText(toQt(problems_->label_of(record))),
            [this, problem = problems_->chosen(), record] { choose(problem, record); });
        button->setProperty("kind", u"record"_s);
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        cells->addWidget(button, i / columns, i % columns);
        ++i;
    }
}

QWidget* ProblemsPanel::progressCard() {
    const bool is_diagnosed = problems_ && problems_->diagnosis() != nullptr;
    const auto [card, rows] = panelCard();
    progress_ =
        addParagraph(*rows, workspace_.say(is_diagnosed ? msg("Running with the fix…")
                                                        : msg("Looking for the cause and a fix…")));
    auto* bar = new QProgressBar;
    bar->setRange(0, 0);
    bar->setTextVisible(false);
    bar->setAccessibleName(progress_->text());
    rows->addWidget(bar);
    rows->addWidget(
        panelButton(u"cancelDiagnosis"_s, workspace_.say("Cancel"), [this] { diagnose(false); }), 0,
        Qt::AlignLeft);
    return card;
}

QWidget* ProblemsPanel::fixCard() {
    const sim::Diagnosis* diagnosis = problems_ ? problems_->diagnosis() : nullptr;
    if (diagnosis == nullptr || (diagnosis->advice.empty() && !was_canceled_)) return nullptr;
    const auto [card, rows] = panelCard();
    addParagraph(*rows, workspace_.say("Fix"), u"title"_s);
    addParagraph(*rows, toQt(diagnosis->advice), u"advice"_s);
    addParagraph(*rows, toQt(diagnosis->result), u"quiet"_s);
    addParagraph(*rows, toQt(diagnosis->caveats), u"quiet"_s);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(grid, 0, grid, 0);
    rows->addLayout(buttons);
    if (diagnosis->fix) {
        buttons->addWidget(panelButton(u"applyFix"_s, workspace_.say("Apply and replay"),
                                       [this] { runFix(false); }));
        buttons->addWidget(
            panelButton(u"compareFix"_s, workspace_.say("Side by side"), [this] { runFix(true); }));
    } else if (was_canceled_) {
        buttons->addWidget(panelButton(u"findFix"_s, workspace_.say("Look for a fix"), [this] {
            if (problems_) problems_->forget_diagnosis();
            diagnose();
        }));
    }
    return card;
}

void ProblemsPanel::addSummary(QBoxLayout& column) {
    if (!problems_) return;
    const bool is_open = !problems_->chosen();
    const bool has_problems = !problems_->list().empty();
    const sim::Recording& run = *problems_->recording();
    const std::string& language = workspace_.language();
    if (has_problems)
        column.addWidget(headingButton(
            u"summary"_s, (is_open ? u""_s : u"› "_s) + workspace_.say("About this run"),
            is_open ? u"title"_s : QString(), [this] { choose(std::nullopt); }));
    else if (run.report().verdict == sim::RunVerdict::as_expected)
        addParagraph(column, workspace_.say("No problems in this run"), u"pass"_s);
    if (!is_open) return;
    if (run.report().verdict != sim::RunVerdict::as_expected)
        addParagraph(column, toQt(to_line(run.report(), language)), u"title"_s);
    if (!run.report().accepting.empty())
        addParagraph(column, toQt(accepting_text(run.report().accepting, language)), u"quiet"_s);
    // It describes the scenario as it was written.
    if (workspace_.currentBranch() == 0)
        addParagraph(column, toQt(run.scenario().summary.in(language)));
    for (const std::string& line : problems_->account(language))
        addParagraph(column, toQt(line), u"quiet"_s);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(grid, 0, grid, 0);
    buttons->addWidget(panelButton(u"playRun"_s, workspace_.say("Play from the start"), [this] {
        workspace_.playback()->toStart();
        workspace_.playback()->play();
    }));
    buttons->addStretch();
    column.addLayout(buttons);
    if (run.was_served()) return;
    auto* next = new QHBoxLayout;
    next->setContentsMargins(grid, 0, grid, 0);
    next->addWidget(panelButton(u"searchOthers"_s, workspace_.say("Search for other failures"),
                                [this] { Q_EMIT searchWanted(); }));
    next->addStretch();
    column.addLayout(next);
}

}  // namespace brokerscope::gui
