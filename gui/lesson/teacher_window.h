#pragma once
// The teacher's own window next to a lesson. It stands on another screen than the class's, where
// there is one.

#include "gui/page/page_view.h"
#include "sim/lessons/publish/page.h"

#include <optional>

namespace brokerscope::gui {

class LessonPanel;

class TeacherWindow : public PageView {
    Q_OBJECT
public:
    /// `lesson` outlives it. Not shown yet.
    TeacherWindow(Workspace& workspace, LessonPanel& lesson);

    /// Away from the class's screen, if there is another.
    void showBeside(const QWidget& window);

Q_SIGNALS:
    void shownChanged();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;

    LessonPanel& lesson_;
    std::optional<sim::lesson::LessonPage> page_;
    std::pair<const void*, std::string> made_for_;  // the prepared lesson, and the language
};

}  // namespace brokerscope::gui
