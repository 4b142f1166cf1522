#include "gui/lesson/lesson_view.h"

#include "gui/lesson/answer_button.h"
#include "gui/lesson/setting_boxes.h"
#include "gui/widgets/number_box.h"
#include "gui/widgets/style.h"

#include <QCursor>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolTip>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope::gui {

using sim::lesson::Phase;
using sim::lesson::QuestionKind;
using sim::lesson::Runs;
using sim::lesson::Screen;

namespace {

constexpr int one_column_below = 760;

QString name(const char* text) { return QString::fromLatin1(text); }

}  // namespace

LessonView::LessonView(Workspace& workspace, const sim::lesson::Glossary& glossary, QWidget* parent)
    : QWidget(parent), workspace_(workspace), glossary_(glossary) {
    setObjectName(name("lessonView"));
    setAttribute(Qt::WA_StyledBackground);
    build();
    restyle(lettersForSize());
    const auto anew = [this] {
        restyle(lettersForSize());
        if (screen_) fill();
        fit();
    };
    connect(&workspace_, &Workspace::themeChanged, this, anew);
    connect(&workspace_, &Workspace::presenterChanged, this, anew);
}

QSize LessonView::sizeHint() const { return {900, workspace_.presenter() ? 320 : 184}; }

QLabel* LessonView::label(const char* name, QBoxLayout* layout) {
    auto* label = new QLabel(this);
    label->setObjectName(QString::fromLatin1(name));
    label->setWordWrap(true);
    label->setTextFormat(Qt::RichText);
    label->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    label->setOpenExternalLinks(false);
    connect(label, &QLabel::linkActivated, this, &LessonView::termPressed);
    connect(label, &QLabel::linkHovered, this, [this](const QString& term) {
        const sim::lesson::Term* found = glossary_.find(fromQt(term));
        if (found == nullptr) return QToolTip::hideText();
        const std::string& language = workspace_.language();
        QToolTip::showText(QCursor::pos(),
                           QStringLiteral("<p style='white-space:normal'><b>%1</b><br>%2</p>")
                               .arg(toQt(found->name(language)).toHtmlEscaped(),
                                    toQt(found->text(language)).toHtmlEscaped()),
                           this);
    });
    label->hide();
    layout->addWidget(label);
    return label;
}

QPushButton* LessonView::button(const char* name) {
    auto* button = new QPushButton(this);
    button->setObjectName(QString::fromLatin1(name));
    button->setAutoDefault(true);  // Enter presses it, too, once Tab has led to it
    button->hide();
    return button;
}

QWidget* LessonView::placeFor(std::initializer_list<QPushButton**> buttons) {
    auto* place = new QWidget(this);
    auto* inside = new QVBoxLayout(place);
    inside->setContentsMargins(0, 0, 0, 0);
    for (QPushButton** one : buttons) {
        *one = button("");
        inside->addWidget(*one);
    }
    places_.push_back(place);
    return place;
}

/// A place is as large as the largest that may stand there, also while nobody does: whoever clicks
/// twice never hits another button.
void LessonView::keepPlaces() {
    QSize largest;
    for (const QPushButton* one : {go_on_, submit_, next_, return_, back_, hint_, course_})
        largest = largest.expandedTo(one->sizeHint());
    for (QWidget* place : places_) place->setMinimumSize(largest);
}

void LessonView::build() {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(2 * grid, grid, 2 * grid, 2);
    row->setSpacing(2 * grid);
    buttons_ = new QVBoxLayout;
    buttons_->setSpacing(4);
    place_ = label("lessonPlace", buttons_);
    place_->setAlignment(Qt::AlignRight);
    // What is done next stands here and is never scrolled away.
    buttons_->addWidget(placeFor({&go_on_, &submit_, &next_, &return_}));
    buttons_->addWidget(placeFor({&back_}));
    buttons_->addWidget(placeFor({&hint_, &course_}));
    buttons_->addStretch(1);

    scroll_ = new QScrollArea(this);
    scroll_->setObjectName(name("lessonScroll"));
    scroll_->setWidget(buildInside());
    scroll_->setWidgetResizable(true);
    scroll_->setFrameShape(QFrame::NoFrame);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setFocusPolicy(Qt::NoFocus);
    row->addWidget(scroll_, 1);
    row->addLayout(buttons_);
    connectButtons();
}

QWidget* LessonView::buildInside() {
    auto* inside = new QWidget;
    inside->setObjectName(name("lessonInside"));
    inside->setMinimumHeight(1);  // else as high as its texts would be in narrow columns
    columns_ = new QBoxLayout(QBoxLayout::LeftToRight, inside);
    columns_->setContentsMargins(0, 0, grid / 2, 0);
    columns_->setSpacing(3 * grid);
    left_ = new QVBoxLayout;
    right_ = new QVBoxLayout;
    left_->setSpacing(grid);
    right_->setSpacing(4);
    columns_->addLayout(left_, 1);
    columns_->addLayout(right_, 1);

    caption_ = label("lessonCaption", left_);
    question_ = label("lessonQuestion", left_);
    hints_ = label("lessonHints", left_);
    outcome_ = label("lessonOutcome", left_);
    left_->addStretch(1);

    auto* trying = new QHBoxLayout;
    for (QPushButton** one : {&impossible_, &stop_, &again_, &leave_, &practise_}) {
        *one = button("");
        trying->addWidget(*one);
    }
    trying->addStretch(1);
    right_->addLayout(trying);
    answers_ = new QWidget(inside);
    answer_list_ = new QVBoxLayout(answers_);
    answer_list_->setContentsMargins(0, 0, 0, 0);
    answer_list_->setSpacing(4);
    right_->addWidget(answers_);
    settings_ = new SettingBoxes(inside);
    settings_->hide();
    connect(settings_, &SettingBoxes::changed, this, &LessonView::settingsChanged);
    right_->addWidget(settings_);
    auto* saying = new QHBoxLayout;
    number_ = new NumberBox(inside);
    number_->setObjectName(name("number"));
    number_->setMinimumWidth(120);
    connect(number_, &QSpinBox::textChanged, this, &LessonView::allowSubmit);
    for (const int step : {-1, 1}) {
        auto* one = new QPushButton(step < 0 ? QStringLiteral("−") : QStringLiteral("+"), inside);
        one->setObjectName(step < 0 ? name("less") : name("more"));
        one->hide();
        connect(one, &QPushButton::clicked, number_, [this, step] { number_->stepBy(step); });
        steps_.push_back(one);
    }
    saying->addWidget(steps_[0]);
    saying->addWidget(number_);
    saying->addWidget(steps_[1]);
    saying->addStretch(1);
    right_->addLayout(saying);
    side_ = label("lessonSide", right_);
    explored_ = new QProgressBar(inside);
    explored_->setRange(0, 1000);
    explored_->setTextVisible(false);
    right_->addWidget(explored_);
    right_->addStretch(1);

    return inside;
}

void LessonView::connectButtons() {
    const std::pair<QPushButton*, const char*> names[] = {{return_, "returnToLesson"},
                                                          {again_, "again"},
                                                          {stop_, "stopExploring"},
                                                          {hint_, "hint"},
                                                          {back_, "back"},
                                                          {impossible_, "impossible"},
                                                          {course_, "toCourse"},
                                                          {next_, "next"},
                                                          {leave_, "leaveChallenge"},
                                                          {practise_, "practise"},
                                                          {submit_, "submit"},
                                                          {go_on_, "goOn"}};
    for (const auto& [one, its_name] : names) one->setObjectName(name(its_name));
    connect(return_, &QPushButton::clicked, this, &LessonView::returnPressed);
    connect(again_, &QPushButton::clicked, this, &LessonView::againPressed);
    connect(stop_, &QPushButton::clicked, this, &LessonView::stopExploringPressed);
    connect(hint_, &QPushButton::clicked, this, &LessonView::hintPressed);
    connect(back_, &QPushButton::clicked, this, &LessonView::backPressed);
    connect(impossible_, &QPushButton::clicked, this, &LessonView::impossiblePressed);
    connect(course_, &QPushButton::clicked, this, &LessonView::coursePressed);
    connect(next_, &QPushButton::clicked, this, &LessonView::nextPressed);
    connect(go_on_, &QPushButton::clicked, this, &LessonView::goOnPressed);
    connect(leave_, &QPushButton::clicked, this, &LessonView::leavePressed);
    connect(practise_, &QPushButton::clicked, this, &LessonView::practisePressed);
    connect(submit_, &QPushButton::clicked, this, &LessonView::submitPressed);
}

/// They grow with the window as the pictures above do, so that as much text has room in any.
int LessonView::lettersForSize() const {
    if (workspace_.presenter())
        return static_cast<int>(26 *
                                std::clamp(std::min(width() / 1920.0, height() / 291.0), 0.7, 2.0));
    return static_cast<int>(15 *
                            std::clamp(std::min(width() / 1440.0, height() / 189.0), 1.0, 2.0));
}

void LessonView::restyle(int letters) {
    const sim::scene::Theme& theme = workspace_.theme();
    letters_ = letters;
    const int caption = letters_ * 13 / 10;
    go_on_->setObjectName(name("goOn"));
    const auto colour = [](QColor c) { return c.name(); };
    setStyleSheet(
        QStringLiteral(
            "QLabel { font-size: %1px; } QPushButton { font-size: %1px; }"
            // Bold letters would need more room than the button has without the focus.
            "QPushButton:default { font-weight: normal; }"
            "QLabel#lessonCaption, QLabel#lessonQuestion { font-size: %2px; }"
            "QLabel#lessonQuestion { font-weight: bold; }"
            "QLabel#lessonPlace, QLabel#lessonHints"
            " { color: %3; }"
            "QPushButton#goOn, QPushButton#next, QPushButton#submit { background: %4; color: %5;"
            " border-color: %4; font-weight: bold; }"
            "QPushButton#goOn:disabled, QPushButton#submit:disabled"
            " { background: transparent; color: %3; border-color: %7; }"
            "QPushButton#goOn:focus, QPushButton#next:focus, "
            "QPushButton#submit:focus"
            " { border-color: %6; }"
            "QWidget#lessonView { background: %8; border-top: 1px solid %7; }"
            "QScrollArea#lessonScroll, QScrollArea#lessonScroll > QWidget#qt_scrollarea_viewport,"
            "QWidget#lessonInside { background: transparent; }")
            .arg(letters_)
            .arg(caption)
            .arg(colour(colourOf(theme.quiet)), colour(colourOf(theme.ink)),
                 colour(colourOf(theme.panel)), colour(accentOf(theme)), colour(hairlineOf(theme)),
                 colour(colourOf(theme.panel))));
    keepPlaces();
    updateGeometry();
}

QString LessonView::html(const Runs& runs) const {
    QString text;
    for (const sim::lesson::TextRun& run : runs) {
        const QString words = toQt(run.text).toHtmlEscaped();
        text += run.term.empty() ? words
                                 : QStringLiteral("<a href=\"%1\" style=\"color:%2\">%3</a>")
                                       .arg(toQt(run.term).toHtmlEscaped(),
                                            accentOf(workspace_.theme()).name(), words);
    }
    return text;
}

void LessonView::setText(QLabel* label, const QString& html) {
    label->setText(html);
    label->setVisible(!html.isEmpty());
}

bool LessonView::ticks() const {
    return !answer_buttons_.empty() && answer_buttons_.front()->isCheckable();
}

std::vector<std::size_t> LessonView::ticked() const {
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < answer_buttons_.size(); ++i)
        if (answer_buttons_[i]->isChecked()) all.push_back(i);
    return all;
}

void LessonView::toggle(std::size_t answer) {
    if (answer < answer_buttons_.size()) answer_buttons_[answer]->toggle();
}

std::vector<std::string> LessonView::chosenSettings() const { return settings_->chosen(); }

std::optional<std::int64_t> LessonView::number() const {
    return numberBox() != nullptr ? number_->said() : std::nullopt;
}

QWidget* LessonView::numberBox() const { return number_->isVisibleTo(this) ? number_ : nullptr; }

std::optional<std::size_t> LessonView::focusedAnswer() const {
    for (std::size_t i = 0; i < answer_buttons_.size(); ++i)
        if (answer_buttons_[i]->hasFocus()) return i;
    return std::nullopt;
}

bool LessonView::walkAnswers(bool down) {
    if (answer_buttons_.empty() || !answer_buttons_.front()->isEnabled()) return false;
    const std::size_t last = answer_buttons_.size() - 1;
    std::size_t to = down ? 0 : last;
    if (const auto at = focusedAnswer()) to = down ? std::min(*at + 1, last) : *at - (*at > 0);
    answer_buttons_[to]->setFocus(Qt::TabFocusReason);
    return true;
}

void LessonView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool narrow = width() < one_column_below;
    columns_->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    fit();
}

void LessonView::placeOutcome(bool at_right) {
    QVBoxLayout* to = at_right ? right_ : left_;
    if (to->indexOf(outcome_) >= 0) return;
    (at_right ? left_ : right_)->removeWidget(outcome_);
    to->insertWidget(to->count() - 1, outcome_);  // above the stretch at the end
}

bool LessonView::fits() const {
    for (QLabel* label : {caption_, question_, hints_, outcome_, side_}) label->ensurePolished();
    const QSize room = scroll_->viewport()->size();
    return columns_->totalHeightForWidth(room.width()) <= room.height();
}

void LessonView::fit() {
    if (!screen_) return;
    // While the same words stand in the same room, they stay as they are.
    const QString words = QStringLiteral("%1 %2 %3 %4 %5x%6")
                              .arg(screen_->step)
                              .arg(static_cast<int>(screen_->phase))
                              .arg(screen_->hints.size())
                              .arg(toQt(workspace_.language()))
                              .arg(width())
                              .arg(height());
    if (words == fitted_ && fits()) return;
    fitted_ = words;
    const int full = lettersForSize();
    const int least = workspace_.presenter() ? full * 2 / 3 : 12;
    const bool told = screen_->phase == Phase::told && !screen_->question.empty();
    for (int letters = full; letters >= least; letters -= workspace_.presenter() ? 2 : 1) {
        if (letters != letters_) {
            restyle(letters);
            fill();
        }
        placeOutcome(false);
        if (fits()) return;
        if (!told) continue;
        placeOutcome(true);
        if (fits()) return;
    }
    // Nothing fits: then figures are scrolled to, and not the sentence that says what came out.
    placeOutcome(false);
}

void LessonView::show(const LessonNote& note) {
    Screen nothing;
    nothing.phase = Phase::going;
    show(nothing, note);
    screen_.reset();
    setText(place_, {});
    setText(caption_,
            note.preparing ? workspace_.say("Preparing the lesson…") : note.error.toHtmlEscaped());
    go_on_->hide();
    back_->hide();
}

void LessonView::show(const Screen& screen, const LessonNote& note) {
    if (screen.step != step_) scroll_->verticalScrollBar()->setValue(0);
    screen_ = screen;
    note_ = note;
    fill();
    fit();
}

void LessonView::fill() {
    const Screen& screen = *screen_;
    const LessonNote& note = note_;
    const QString where = screen.phase == Phase::finished
                              ? workspace_.say("End")
                              : QStringLiteral("%1 / %2").arg(screen.step + 1).arg(screen.steps);
    setText(place_, note.practising ? workspace_.say("Practice · ") + where : where);
    QString caption = html(screen.caption);
    // The last line of a challenge is its goal.
    if (const qsizetype goal = caption.lastIndexOf(QLatin1Char('\n')); screen.tries && goal >= 0)
        caption = QStringLiteral("%1<br><span style=\"font-size:%2px\"><b>%3</b></span>")
                      .arg(caption.left(goal), QString::number(letters_), caption.mid(goal + 1));
    if (screen.phase == Phase::going && screen.question.empty())
        caption = QStringLiteral("<span style=\"color:%1\">%2</span>")
                      .arg(colourOf(workspace_.theme().quiet).name(), workspace_.say("▶ Watch…"));
    setText(caption_, caption);
    showQuestion(screen);
    showAnswers(screen);
    showOutcome(screen);
    showChallenge(screen, note);
    showEnd(screen);
    showButtons(screen, note);
    step_ = screen.step;
}

void LessonView::showQuestion(const Screen& screen) {
    QString question = html(screen.question);
    if (screen.kind == QuestionKind::point && screen.phase == Phase::asking)
        question +=
            QStringLiteral("<br><span style=\"font-weight:normal;color:%1\">%2</span>")
                .arg(accentOf(workspace_.theme()).name(),
                     workspace_.say("Click your answer in the diagram, or use Tab and Enter."));
    if (screen.kind == QuestionKind::several && screen.phase == Phase::asking)
        question += QStringLiteral("<br><span style=\"font-weight:normal\">%1</span>")
                        .arg(workspace_.say("Select all that apply."));
    setText(question_, question);
    QString hints;
    if (screen.phase != Phase::told)  // then they have done their work
        for (const Runs& hint : screen.hints)
            hints +=
                QStringLiteral("%1%2 %3").arg(hints.isEmpty() ? QString() : QStringLiteral("<br>"),
                                              workspace_.say("Hint:"), html(hint));
    setText(hints_, hints);
}

/// Nothing is no answer: the button waits for one.
void LessonView::allowSubmit() {
    submit_->setEnabled(ticks() ? !ticked().empty() : !number_->text().isEmpty());
}

void LessonView::showAnswers(const Screen& screen) {
    const bool several = screen.kind == QuestionKind::several;
    const bool told = screen.phase == Phase::told;
    const bool open = screen.phase == Phase::asking;
    if (screen.step != step_ || answer_buttons_.size() != screen.answers.size()) {
        for (AnswerButton* old : answer_buttons_) {
            answer_list_->removeWidget(old);
            old->hide();
            old->deleteLater();
        }
        answer_buttons_.clear();
        for (std::size_t i = 0; i < screen.answers.size(); ++i) {
            auto* one = new AnswerButton(static_cast<int>(i) + 1, several, answers_);
            connect(one, &QAbstractButton::clicked, this, [this, i, several] {
                if (!several) Q_EMIT answered(static_cast<int>(i));
            });
            connect(one, &QAbstractButton::toggled, this, &LessonView::allowSubmit);
            answer_list_->addWidget(one);
            one->show();
            answer_buttons_.push_back(one);
        }
    }
    for (std::size_t i = 0; i < answer_buttons_.size(); ++i) {
        const sim::lesson::AnswerRow& row = screen.answers[i];
        QString spoken;
        if (row.chosen) spoken = workspace_.say("your choice");
        if (told) spoken += row.right ? workspace_.say(" correct") : workspace_.say(" incorrect");
        QString text = toQt(sim::lesson::plain(row.text));
        if (told && i < note_.hands.size() && note_.hands[i] > 0)
            text += workspace_.say("   · votes: {}", note_.hands[i]);
        answer_buttons_[i]->setLook({.text = text,
                                     .chosen = row.chosen,
                                     .told = told,
                                     .right = row.right,
                                     .spoken = spoken,
                                     .pixels = letters_,
                                     .theme = &workspace_.theme()});
        answer_buttons_[i]->setEnabled(open);
        // Figures need the room of what is neither chosen nor right.
        answer_buttons_[i]->setVisible(screen.figures.empty() || row.chosen || row.right);
    }
    answers_->setVisible(!screen.answers.empty());
    const bool number = screen.kind == QuestionKind::number && !screen.question.empty();
    number_->setVisible(number && open);
    for (QPushButton* one : steps_) one->setVisible(number && open);
    steps_[0]->setAccessibleName(workspace_.say("Decrease"));
    steps_[1]->setAccessibleName(workspace_.say("Increase"));
    number_->setAccessibleName(toQt(sim::lesson::plain(screen.question)));
    if (screen.step != step_) number_->forget();
    submit_->setVisible(open && (number || several));
    submit_->setText(workspace_.say("Submit"));
    allowSubmit();
}

}  // namespace brokerscope::gui
