#pragma once
// Who of the window's controls gets which key.

#include "sim/screen/lesson/lesson_keys.h"

class QAbstractButton;
class QKeyEvent;
class QWidget;

namespace brokerscope::gui {

/// Does a control need this key itself, though it is a shortcut of the window?
bool keeps(const QWidget& widget, int key);
/// Nothing for a key that no lesson has, and for one with Ctrl, Alt or Shift.
std::optional<sim::ui::LessonKey> lessonKeyOf(const QKeyEvent& event);
/// A person writes in it.
bool takesText(const QWidget& widget);
/// A click presses the button and leaves the keys where they were; only Tab leads them to it.
void leaveFocusOnClick(QAbstractButton& button);

}  // namespace brokerscope::gui
