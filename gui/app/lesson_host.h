#pragma once
// Arranges the window for a lesson and its steps, and has the commands of a lesson.

#include "gui/app/menus.h"
#include "gui/lesson/teacher_window.h"

#include <memory>
#include <vector>

namespace brokerscope::gui {

class LessonHost : public QObject {
public:
    LessonHost(WindowPanels& panels, Navigation& navigation, Opening& opening, Menus& menus)
        : panels_(panels), navigation_(navigation), opening_(opening), menus_(menus) {}

    void addLessonCommands();
    void connectLesson();

private:
    void onLessonOpened();
    void onLessonStep();
    void onLessonClosed();

    WindowPanels& panels_;
    Navigation& navigation_;
    Opening& opening_;
    Menus& menus_;
    Workspace& workspace_ = panels_.workspace;
    std::vector<std::string> lesson_views_;  ///< that the lesson asked for last
    std::unique_ptr<TeacherWindow> own_teacher_;
};

}  // namespace brokerscope::gui
