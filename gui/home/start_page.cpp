#include "gui/home/start_page.h"

#include "gui/home/card_pictures.h"
#include "gui/widgets/style.h"

#include <QAbstractButton>
#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPointer>
#include <QScrollArea>

#include <limits>

namespace brokerscope::gui {

StartPage::StartPage(Workspace& workspace, const sim::lesson::Library& library,
                     sim::lesson::Progress& progress, QWidget* parent)
    : QStackedWidget(parent),
      workspace_(workspace),
      library_(library),
      progress_(progress),
      pictures_(new CardPictures(workspace, this)) {
    setObjectName(QStringLiteral("doors"));
    addWidget(new SimplePage(
        workspace, this, PageLook::sheet,
        [this] { return withWayBack(course_.describe(library_, progress_, workspace_.speech())); },
        [this](ui::Action action) {
            // IDs that look alike must select the same labs.
            if (action.verb == ui::Verb::set_student)
                action.value = fromQt(toQt(action.value).normalized(QString::NormalizationForm_KC));
            if (!course_.perform(action, progress_)) return Q_EMIT asked(action);
            if (action.verb != ui::Verb::find) Q_EMIT progressChanged();
        }));
    auto* cards = new SimplePage(
        workspace, this, PageLook::sheet,
        [this] {
            return withWayBack(
                scenarios_.describe(library_.glossary, recent_, workspace_.speech()));
        },
        [this](const ui::Action& action) {
            if (!scenarios_.perform(action)) Q_EMIT asked(action);
        });
    cards->pictures = [this](const std::string& id) { return pictures_->widgetFor(id); };
    addWidget(cards);
    qApp->installEventFilter(this);
}

ui::Block StartPage::withWayBack(ui::Block page) const {
    if (!workspace_.isOpen()) return page;
    ui::Block row{.kind = ui::Block::Kind::row, .id = "wayBack"};
    row.add(ui::Block::Kind::button, "world-back",
            "← " + workspace_.speech()("Back to the open scenario"), {ui::Verb::close})
        .tone = ui::Tone::flat;
    page.parts.insert(page.parts.begin(), std::move(row));
    return page;
}

void StartPage::showCourse(const QString& question) {
    course_.perform({ui::Verb::find, fromQt(question)}, progress_);
    setCurrentIndex(0);
    focusSearch();
}

void StartPage::showLibrary(std::vector<std::string> recent) {
    recent_ = std::move(recent);
    setCurrentIndex(1);
    focusSearch();
    if (std::exchange(has_asked_for_cards_, true)) return;
    workspace_.engine().post([](const JobControl&) { return ui::read_library_cards(); },
                             [page = QPointer(this)](std::vector<ui::LibraryCard> cards) {
                                 if (page.isNull()) return;
                                 page->scenarios_.set_cards(std::move(cards));
                                 page->refresh();
                             });
}

/// Whoever just types has asked something.
void StartPage::focusSearch() {
    refresh();
    if (auto* search = shown().findChild<QLineEdit*>()) search->setFocus(Qt::OtherFocusReason);
}

void StartPage::goBack() {
    auto* search = shown().findChild<QLineEdit*>();
    if (search != nullptr && !search->text().isEmpty()) {
        search->clear();
        focusSearch();
    } else if (workspace_.isOpen()) {
        Q_EMIT asked({ui::Verb::close});
    }
}

/// Arrows lead where they point; a button by itself would take each as a Tab.
bool StartPage::eventFilter(QObject* watched, QEvent* event) {
    const auto* widget = qobject_cast<QWidget*>(watched);
    if (event->type() != QEvent::KeyPress || widget == nullptr || !isAncestorOf(widget))
        return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (qobject_cast<const QLineEdit*>(widget) != nullptr) return key == Qt::Key_Down && walk(key);
    if (qobject_cast<const QAbstractButton*>(widget) == nullptr) return false;
    if (key == Qt::Key_Slash) focusSearch();
    return key == Qt::Key_Slash || walk(key);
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
    const auto buttons = shown().findChildren<QAbstractButton*>();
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

}  // namespace brokerscope::gui
