#include "gui/app/window_keys.h"

#include "gui/app/focus.h"
#include "gui/canvas/canvas.h"
#include "gui/editor/edit_panel.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/teacher_window.h"
#include "gui/panels/comparison.h"
#include "gui/sandbox/sandbox_page.h"

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>

#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

void WindowKeys::escape() {
    if (panels_.start_page != nullptr && panels_.pages->currentWidget() == panels_.start_page)
        panels_.start_page->goBack();
    else if (panels_.sandbox() != nullptr && panels_.sandbox()->controls().status().can_cancel)
        panels_.sandbox()->press("button:cancel");
    else if (panels_.open() && panels_.world->pressControl("button:cancel"))
        return;
    else if (panels_.editor->isAncestorOf(QApplication::focusWidget()))
        panels_.focusPicture();
    else if (panels_.comparison->comparing())
        panels_.comparison->stop();
    else if (workspace_.presenter() && panels_.lesson->active())
        // A remote has this key: no menus in front of a class.
        panels_.say(workspace_.say("Press P or F5 to exit presenter mode"));
    else if (workspace_.presenter())
        workspace_.setPresenter(false);
    else if (panels_.bottom->isVisible())
        panels_.bottom->hide();
    else if (!workspace_.selected().empty())
        workspace_.select({});
    else if (panels_.window.isFullScreen())
        panels_.window.showNormal();
}

void WindowKeys::setBlank(bool blank) {
    panels_.world->stage().setBlank(blank);
    if (!blank) {
        delete std::exchange(black_, nullptr);
        return;
    }
    if (black_ != nullptr) return;
    // Over questions and answers, too: the class looks at the teacher.
    black_ = new QWidget(&panels_.window);
    black_->setObjectName(u"black"_s);
    black_->setStyleSheet(u"background: black;"_s);
    black_->setAttribute(Qt::WA_StyledBackground);
    black_->setGeometry(panels_.window.rect());
    black_->show();
    black_->raise();
}

bool WindowKeys::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (black_ != nullptr && key != Qt::Key_Shift && key != Qt::Key_Control &&
            key != Qt::Key_Alt) {
            setBlank(false);
            event->accept();
            return true;
        }
        // An open list or menu has all keys: it takes Enter from this very event.
        if (QApplication::activePopupWidget() != nullptr) {
            event->accept();
            return false;
        }
        const auto* widget = qobject_cast<QWidget*>(watched);
        const auto& pressed = *static_cast<QKeyEvent*>(event);
        const bool lessons = isLessons(pressed);
        // Before the press itself comes: a digit goes to the box.
        if (lessons && meaningOf(pressed) == LessonAct::type) press(pressed);
        if (lessons || (widget != nullptr && keeps(*widget, key))) {
            event->accept();
            return true;
        }
    }
    const QWidget* focus = QApplication::focusWidget();
    if (event->type() == QEvent::KeyPress && (watched == focus || focus == nullptr)) {
        const auto& pressed = *static_cast<QKeyEvent*>(event);
        if (isLessons(pressed)) {
            press(pressed);
            return true;
        }
    }
    if (watched == panels_.bottom && panels_.comparison != nullptr &&
        (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent))
        panels_.fitTracks();
    if (event->type() == QEvent::Polish)
        if (auto* button = qobject_cast<QAbstractButton*>(watched)) leaveFocusOnClick(*button);
    return QObject::eventFilter(watched, event);
}

/// A control that vanishes leaves its keys to the picture. Qt would hand them to whatever comes
/// next, which nobody has chosen.
void WindowKeys::onFocusChanged(const QWidget* before, const QWidget* now) {
    if (now == nullptr || now->window() != &panels_.window ||
        (!panels_.open() && panels_.sandbox() == nullptr))
        return;
    const bool inherited = before != nullptr && before->window() == &panels_.window &&
                           (!before->isVisible() || !before->isEnabled());
    if (inherited || !now->isVisible()) panels_.focusPicture();
}

LessonAct WindowKeys::meaningOf(const QKeyEvent& event) const {
    const auto key = lessonKeyOf(event);
    const auto state = panels_.lesson->state();
    return key && state ? meaning(*state, *key) : LessonAct::none;
}

bool WindowKeys::isLessons(const QKeyEvent& event) const {
    if (meaningOf(event) == LessonAct::none || panels_.pages->currentWidget() != panels_.down)
        return false;
    if (QApplication::activePopupWidget() != nullptr) return false;
    const QWidget* focus = QApplication::focusWidget();
    if (focus == nullptr) return panels_.window.isActiveWindow();
    // A remote leads on whatever has the focus, and what is hidden has no keys.
    const auto key = lessonKeyOf(event);
    const bool of_remote = key == LessonKey::next || key == LessonKey::previous;
    if (focus->window() != &panels_.window) return of_remote && focus->window() == panels_.teacher;
    if (of_remote || !focus->isVisible()) return true;
    if (focus == panels_.lesson->numberBox()) return key == LessonKey::enter;
    // What is marked in the picture takes Enter, and so does a setting, but not from the result
    // that is waited for.
    if (key == LessonKey::enter && panels_.lesson->state() == LessonState::judging &&
        (qobject_cast<const Canvas*>(focus) != nullptr ||
         qobject_cast<const QComboBox*>(focus) != nullptr))
        return true;
    return !takesText(*focus) && !keeps(*focus, event.key());
}

void WindowKeys::press(const QKeyEvent& event) {
    const auto key = lessonKeyOf(event);
    if (!key) return;
    const bool repeats = key == LessonKey::up || key == LessonKey::down || key == LessonKey::digit;
    if (event.isAutoRepeat() && !repeats) return;  // a key that is held is one act
    panels_.lesson->press(*key, event.key() - Qt::Key_0);
}

}  // namespace brokerscope::gui
