#include "gui/home/start_page.h"

#include "gui/home/lesson_finder.h"
#include "gui/home/lesson_row.h"
#include "gui/home/library_page.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>

#include <QPointer>
#include <algorithm>
#include <cmath>
#include <limits>

namespace brokerscope::gui {

namespace {

using sim::lesson::Lesson;

constexpr int column_width_max = 960;

QLabel* styled(QLabel* label, const char* kind) {
    label->setProperty("kind", QLatin1StringView(kind));
    return label;
}

QVBoxLayout* doorColumn(QFrame* door) {
    door->setProperty("kind", QStringLiteral("door"));
    auto* column = new QVBoxLayout(door);
    column->setContentsMargins(4 * grid, 4 * grid, 4 * grid, 4 * grid);
    column->setSpacing(2 * grid);
    return column;
}

/// A page whose middle column scrolls and is never wider than a page of a book.
QScrollArea* scrolled(QWidget* inside) {
    auto* outer = new QWidget;
    outer->setObjectName(QStringLiteral("page"));
    auto* row = new QHBoxLayout(outer);
    row->setContentsMargins(4 * grid, 3 * grid, 4 * grid, 4 * grid);
    inside->setMaximumWidth(column_width_max);
    row->addStretch(1);
    row->addWidget(inside, 100);
    row->addStretch(1);
    auto* scroll = new QScrollArea;
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(outer);
    return scroll;
}

}  // namespace

StartPage::StartPage(Workspace& workspace, const sim::lesson::Library& library,
                     const sim::lesson::Progress& progress, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      library_(library),
      progress_(progress),
      pages_(new QStackedWidget(this)) {
    setObjectName(QStringLiteral("doors"));
    auto* all = new QVBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->addWidget(pages_);
    connect(&workspace_, &Workspace::languageChanged, this, &StartPage::refresh);
    connect(&workspace_, &Workspace::themeChanged, this, &StartPage::refresh);
    qApp->installEventFilter(this);
    restyle();
    rebuild();
}

/// Arrows lead where they point; a button by itself would take each as a Tab.
bool StartPage::eventFilter(QObject* watched, QEvent* event) {
    const auto* widget = qobject_cast<QWidget*>(watched);
    if (event->type() == QEvent::KeyPress && widget != nullptr && isAncestorOf(widget)) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        const auto* asked = qobject_cast<const QLineEdit*>(widget);
        const bool sideways = key == Qt::Key_Left || key == Qt::Key_Right;
        if (qobject_cast<const QAbstractButton*>(widget) != nullptr ||
            (asked != nullptr && (!sideways || asked->text().isEmpty())))
            return walk(key);
    }
    return QWidget::eventFilter(watched, event);
}

void StartPage::restyle() { setStyleSheet(cardStyleOf(workspace_.theme())); }

void StartPage::refresh() {
    // Out of sight, the library would be filled for nothing.
    const int page = isVisible() ? pages_->currentIndex() : 0;
    restyle();
    rebuild();
    turnTo(static_cast<Page>(page));
}

void StartPage::rebuild() {
    library_page_ = nullptr;
    while (pages_->count() > 0) {
        QWidget* old = pages_->widget(0);
        pages_->removeWidget(old);
        old->deleteLater();
    }
    pages_->addWidget(makeStartPage());
    pages_->addWidget(makeCourse());
    pages_->addWidget(new QWidget);  // the library: read when its door is opened
}

const Lesson* StartPage::nextLesson() const {
    const std::vector<const Lesson*> lessons = inOrder(library_, progress_.track);
    const auto open = std::ranges::find_if(
        lessons, [&](const Lesson* lesson) { return !progress_.finished(lesson->id); });
    if (open != lessons.end()) return *open;
    return lessons.empty() ? nullptr : lessons.front();
}

QWidget* StartPage::makeCourseDoor() {
    auto* door = new QFrame;
    auto* column = doorColumn(door);
    column->addWidget(styled(wrapped(workspace_.say("Course"), {}, door), "big"));
    column->addWidget(styled(
        wrapped(workspace_.say(
                    "A series of short lessons. Predict what will happen, then watch it happen."),
                {}, door),
        "lead"));
    const std::vector<const Lesson*> lessons = inOrder(library_, progress_.track);
    const auto done = std::ranges::count_if(
        lessons, [&](const Lesson* lesson) { return progress_.finished(lesson->id); });
    column->addWidget(
        wrapped(workspace_.say("{} of {} core lessons completed", done, lessons.size()),
                QStringLiteral("quiet"), door));
    column->addStretch();
    const Lesson* next = nextLesson();
    if (next != nullptr) {
        const bool begun = stateOf(*next, progress_) == LessonSign::State::begun;
        const bool again = progress_.finished(next->id);
        column->addWidget(wrapped(again       ? workspace_.say("Course completed. Start again?")
                                  : begun     ? workspace_.say(msg("a lesson", "In progress"))
                                  : done == 0 ? workspace_.say("First lesson")
                                              : workspace_.say("Next lesson"),
                                  QStringLiteral("quiet"), door));
        const QString title = toQt(next->title.in(workspace_.language()));
        auto* name = wrapped(title + QStringLiteral("  ·  ") + minutesOf(*next, workspace_),
                             QStringLiteral("heading"), door);
        column->addWidget(name);
        auto* go =
            new QPushButton(begun ? workspace_.say("Continue") : workspace_.say("Start"), door);
        go->setObjectName(QStringLiteral("next-lesson"));
        go->setProperty("kind", QStringLiteral("go"));
        go->setAutoDefault(true);
        go->setAccessibleDescription(title);
        connect(go, &QPushButton::clicked, this,
                [this, id = toQt(next->id)] { Q_EMIT lessonWanted(id); });
        column->addWidget(go);
    }
    auto* path = new QPushButton(workspace_.say("Tracks, lessons and labs"), door);
    path->setObjectName(QStringLiteral("door-course"));
    path->setProperty("kind", QStringLiteral("path"));
    path->setAutoDefault(true);
    connect(path, &QPushButton::clicked, this, &StartPage::showCourse);
    column->addWidget(path);
    return door;
}

QWidget* StartPage::makeLibraryDoor() {
    auto* door = new QFrame;
    auto* column = doorColumn(door);
    column->addWidget(styled(wrapped(workspace_.say("Library"), {}, door), "big"));
    column->addWidget(styled(
        wrapped(workspace_.say("Ready-made failure scenarios. Open one, pause it anywhere, inject "
                               "your own faults and compare runs."),
                {}, door),
        "lead"));
    column->addStretch();
    auto* open = new QPushButton(workspace_.say("Browse scenarios"), door);
    open->setObjectName(QStringLiteral("door-library"));
    open->setProperty("kind", QStringLiteral("look"));
    open->setAutoDefault(true);
    connect(open, &QPushButton::clicked, this, &StartPage::showLibrary);
    column->addWidget(open);
    // As high as the line below the other door's button, so that the two stand side by side.
    auto* level = new QPushButton(QStringLiteral(" "), door);
    level->setProperty("kind", QStringLiteral("path"));
    level->setEnabled(false);
    level->setFocusPolicy(Qt::NoFocus);
    column->addWidget(level);
    return door;
}

QWidget* StartPage::makeStartPage() {
    auto* inside = new QWidget;
    auto* column = new QVBoxLayout(inside);
    column->setContentsMargins(0, grid, 0, 0);
    column->setSpacing(3 * grid);
    if (workspace_.isOpen()) {
        auto* back = new QToolButton(inside);
        back->setObjectName(QStringLiteral("world-back"));
        back->setText(QStringLiteral("← ") + workspace_.say("Back to the open scenario"));
        connect(back, &QToolButton::clicked, this, &StartPage::worldWanted);
        column->addWidget(back, 0, Qt::AlignLeft);
    }
    column->addSpacing(5 * grid);  // the same whatever stands below: the search never moves
    auto* name = styled(new QLabel(QStringLiteral("Brokerscope"), inside), "big");
    name->setAlignment(Qt::AlignHCenter);
    column->addWidget(name);
    auto* finder = new LessonFinder(workspace_, library_, progress_, inside);
    connect(finder, &LessonFinder::lessonWanted, this, &StartPage::lessonWanted);
    connect(finder, &LessonFinder::nothingAsked, this, [this] {
        if (const Lesson* next = nextLesson()) Q_EMIT lessonWanted(toQt(next->id));
    });
    column->addWidget(finder);
    auto* both = new QWidget(inside);
    auto* doors = new QHBoxLayout(both);
    doors->setContentsMargins(0, 0, 0, 0);
    doors->setSpacing(3 * grid);
    doors->addWidget(makeCourseDoor(), 1);
    doors->addWidget(makeLibraryDoor(), 1);
    connect(finder, &LessonFinder::searching, both, &QWidget::setHidden);
    column->addWidget(both, 3);
    column->addStretch(2);
    return scrolled(inside);
}

QWidget* StartPage::makeCourse() {
    const std::string& language = workspace_.language();
    auto* inside = new QWidget;
    auto* column = new QVBoxLayout(inside);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(grid);
    auto* top = new QHBoxLayout;
    auto* back = new QToolButton(inside);
    back->setObjectName(QStringLiteral("doors-back"));
    back->setText(QStringLiteral("← ") + workspace_.say("Home"));
    connect(back, &QToolButton::clicked, this, &StartPage::showStartPage);
    top->addWidget(back);
    const QString name = toQt(library_.course.title.in(language));
    auto* title = plainLabel(inside, name.isEmpty() ? workspace_.say("Course") : name);
    title->setObjectName(QStringLiteral("heading"));
    top->addWidget(title);
    top->addStretch();
    column->addLayout(top);

    if (const std::string marks = progress_.summary(language); !marks.empty())
        column->addWidget(wrapped(toQt(marks), QStringLiteral("quiet"), inside));
    column->addWidget(makeTracks());
    column->addWidget(makeModules());
    column->addStretch(1);
    return scrolled(inside);
}

void StartPage::fillLibrary() {
    if (!cards_.empty()) return library_page_->setCards(cards_);
    if (std::exchange(is_reading_cards_, true)) return;
    workspace_.engine().post([](const JobControl&) { return readLibraryCards(); },
                             [page = QPointer(this)](std::vector<LibraryCard> cards) {
                                 if (page.isNull()) return;
                                 page->cards_ = std::move(cards);
                                 if (page->library_page_ != nullptr) page->fillLibrary();
                             });
}

void StartPage::turnTo(Page page) {
    if (page == Page::library && library_page_ == nullptr) {
        library_page_ = new LibraryPage(workspace_, library_.glossary);
        fillLibrary();
        connect(library_page_, &LibraryPage::backWanted, this, &StartPage::showStartPage);
        connect(library_page_, &LibraryPage::scenarioWanted, this, &StartPage::scenarioWanted);
        constexpr int index = static_cast<int>(Page::library);
        QWidget* placeholder = pages_->widget(index);
        pages_->removeWidget(placeholder);
        placeholder->deleteLater();
        pages_->insertWidget(index, library_page_);
    }
    pages_->setCurrentIndex(static_cast<int>(page));
    Q_EMIT turned();
    if (!isVisible()) return;  // a page out of sight takes no keys
    if (page == Page::library) return library_page_->focusSearch();
    // Whoever just types has asked something; Enter alone begins the next lesson.
    if (auto* finder = pages_->currentWidget()->findChild<LessonFinder*>())
        return finder->focusSearch();
    const Lesson* next = nextLesson();
    QString first = QStringLiteral("next-lesson");
    if (next == nullptr)
        first = QStringLiteral("door-library");
    else if (page == Page::course)
        first = QStringLiteral("lesson-") + toQt(next->id);
    if (auto* button = pages_->currentWidget()->findChild<QPushButton*>(first))
        button->setFocus(Qt::TabFocusReason);
}

void StartPage::showStartPage() { turnTo(Page::doors); }
void StartPage::goBack() {
    auto* finder = pages_->currentWidget()->findChild<LessonFinder*>();
    if (finder != nullptr && finder->forget()) return turnTo(Page::doors);
    if (pages_->currentIndex() != static_cast<int>(Page::doors))
        showStartPage();
    else if (workspace_.isOpen())
        Q_EMIT worldWanted();
}
void StartPage::search(const QString& text) {
    turnTo(Page::doors);
    if (auto* box = pages_->currentWidget()->findChild<QLineEdit*>()) box->setText(text);
}
void StartPage::showCourse() { turnTo(Page::course); }
void StartPage::showLibrary() { turnTo(Page::library); }

void StartPage::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const auto page = static_cast<Page>(pages_->currentIndex());
    if (key == Qt::Key_Escape) return goBack();
    if (key == Qt::Key_Slash && page == Page::library) return library_page_->focusSearch();
    auto* finder = pages_->currentWidget()->findChild<LessonFinder*>();
    if (key == Qt::Key_Slash && finder != nullptr) return finder->focusSearch();
    if (!walk(key)) QWidget::keyPressEvent(event);
}

/// To the nearest button that lies in the direction of the arrow.
bool StartPage::walk(int key) {
    const QPoint towards = key == Qt::Key_Left    ? QPoint(-1, 0)
                           : key == Qt::Key_Right ? QPoint(1, 0)
                           : key == Qt::Key_Up    ? QPoint(0, -1)
                           : key == Qt::Key_Down  ? QPoint(0, 1)
                                                  : QPoint();
    QWidget* here = QApplication::focusWidget();
    if (towards.isNull() || here == nullptr || !isAncestorOf(here)) return false;
    const QPoint from = here->mapTo(this, here->rect().center());
    QWidget* best = nullptr;
    int best_cost = std::numeric_limits<int>::max();
    const auto buttons = pages_->currentWidget()->findChildren<QAbstractButton*>();
    for (QAbstractButton* button : buttons) {
        if (button == here || !button->isVisible()) continue;
        const QPoint way = button->mapTo(this, button->rect().center()) - from;
        const int along = QPoint::dotProduct(way, towards);
        const int aside = std::abs(QPoint::dotProduct(way, QPoint(towards.y(), towards.x())));
        if (along < 2 * grid || along + 2 * aside >= best_cost) continue;
        best_cost = along + 2 * aside;
        best = button;
    }
    if (best == nullptr) return false;
    best->setFocus(Qt::TabFocusReason);
    for (QWidget* above = best; above != nullptr && above != this; above = above->parentWidget())
        if (auto* scroll = qobject_cast<QScrollArea*>(above)) scroll->ensureWidgetVisible(best);
    return true;
}

StartPage::Page StartPage::page() const { return static_cast<Page>(pages_->currentIndex()); }

}  // namespace brokerscope::gui
