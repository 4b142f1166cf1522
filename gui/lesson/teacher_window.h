#pragma once
// The teacher's own window beside a lesson: what is asked now and what is right, what comes next,
// the notes of the lesson, and a count of hands for each answer. It follows the lesson from the
// first step on, and stands on another screen than the class's where there is one.

#include "gui/engine/workspace.h"
#include "sim/lessons/publish/page.h"

#include <QWidget>

#include <map>
#include <optional>
#include <string>
#include <vector>

class QFormLayout;
class QLabel;
class QSpinBox;
class QTextBrowser;

namespace brokerscope::gui {

class LessonPanel;

class TeacherWindow : public QWidget {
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
    void refresh();
    void askForHands(const sim::lesson::PageStep* step, std::size_t number);
    QString told(const sim::lesson::PageStep& step) const;
    QString countedHands() const;

    Workspace& workspace_;
    LessonPanel& lesson_;
    std::optional<sim::lesson::LessonPage> page_;  ///< of the lesson, in `language_`
    const void* prepared_ = nullptr;               ///< of which lesson
    std::string language_;
    std::size_t asked_ = SIZE_MAX;  ///< the step whose hands can be counted
    QLabel* hands_title_;
    QWidget* hands_;
    QFormLayout* hands_rows_;
    QTextBrowser* text_;
};

}  // namespace brokerscope::gui
