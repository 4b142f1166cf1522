#include "gui/app/focus.h"

#include "gui/canvas/canvas.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QTabBar>
#include <QTreeView>

namespace brokerscope::gui {

bool keeps(const QWidget& widget, int key) {
    const bool arrow = key == Qt::Key_Left || key == Qt::Key_Right;
    const bool edge = key == Qt::Key_Home || key == Qt::Key_End;
    const bool enter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const bool up_or_down = key == Qt::Key_Up || key == Qt::Key_Down;
    if (const auto* button = qobject_cast<const QPushButton*>(&widget))
        return key == Qt::Key_Space || (enter && button->autoDefault());
    if (qobject_cast<const QAbstractButton*>(&widget) != nullptr) return key == Qt::Key_Space;
    if (qobject_cast<const QTabBar*>(&widget) != nullptr) return arrow || edge;
    if (qobject_cast<const QComboBox*>(&widget) != nullptr)
        return arrow || enter || up_or_down || key == Qt::Key_Space;
    if (qobject_cast<const QTreeView*>(&widget) != nullptr)
        return arrow || edge || enter || up_or_down;
    if (qobject_cast<const QAbstractItemView*>(&widget) != nullptr)
        return edge || enter || up_or_down;
    if (qobject_cast<const QLineEdit*>(&widget) != nullptr) return enter;
    if (const auto* canvas = qobject_cast<const Canvas*>(&widget))
        return (enter || up_or_down) && !canvas->walkedTo().empty();
    return false;
}

std::optional<sim::ui::LessonKey> lessonKeyOf(const QKeyEvent& event) {
    using sim::ui::LessonKey;
    if ((event.modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier) return std::nullopt;
    switch (event.key()) {
        case Qt::Key_Return:
        case Qt::Key_Enter: return LessonKey::enter;
        case Qt::Key_Space: return LessonKey::space;
        case Qt::Key_PageDown: return LessonKey::next;
        case Qt::Key_PageUp: return LessonKey::previous;
        case Qt::Key_Up: return LessonKey::up;
        case Qt::Key_Down: return LessonKey::down;
        case Qt::Key_Minus: return LessonKey::digit;
        default: break;
    }
    if (event.key() >= Qt::Key_0 && event.key() <= Qt::Key_9) return LessonKey::digit;
    return std::nullopt;
}

bool takesText(const QWidget& widget) { return qobject_cast<const QLineEdit*>(&widget) != nullptr; }

void leaveFocusOnClick(QAbstractButton& button) {
    if ((button.focusPolicy() & Qt::ClickFocus) == 0) return;
    const bool by_tab = (button.focusPolicy() & Qt::TabFocus) != 0;
    button.setFocusPolicy(by_tab ? Qt::TabFocus : Qt::NoFocus);
}

}  // namespace brokerscope::gui
