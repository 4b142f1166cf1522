#pragma once
// Decides who gets a key: the lesson, the control in focus, or a command. It sees the whole
// application's events.

#include "gui/app/window_panels.h"
#include "sim/screen/lesson/lesson_keys.h"

namespace brokerscope::gui {

class WindowKeys : public QObject {
public:
    explicit WindowKeys(WindowPanels& panels) : panels_(panels) {}

    /// Closes the innermost panel or mode.
    void escape();
    void setBlank(bool blank);
    void onFocusChanged(const QWidget* before, const QWidget* now);
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    ui::LessonAct meaningOf(const QKeyEvent& event) const;
    /// The lesson has this key, and no control in focus needs it itself.
    bool isLessons(const QKeyEvent& event) const;
    void press(const QKeyEvent& event);

    WindowPanels& panels_;
    Workspace& workspace_ = panels_.workspace;
    QWidget* black_ = nullptr;  ///< over everything, while the screen is blank
};

}  // namespace brokerscope::gui
