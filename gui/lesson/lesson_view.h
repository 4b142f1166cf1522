#pragma once
// The page of a lesson's step, below the stage. Its height is fixed, so that the stage does not
// jump. Its letters get smaller instead, until no text is cut.

#include "gui/page/page_view.h"

#include <optional>

namespace brokerscope::gui {

class LessonView : public PageView {
    Q_OBJECT
public:
    LessonView(Workspace& workspace, QWidget* parent);

    /// From `ui::step_page`.
    void display(ui::Block page);
    /// The answer that has the focus, from 0.
    std::optional<std::size_t> focusedAnswer() const;
    /// From answer to answer; from elsewhere to the first, or backward to the last. False: there
    /// is none to choose.
    bool walkAnswers(bool down);

Q_SIGNALS:
    void asked(const ui::Action& action);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override { Q_EMIT asked(action); }
    QList<QWidget*> answers() const;
    int fullLetters() const;
    bool fitsWith(int letters, bool has_outcome_aside, bool is_roomy = false);

    ui::Block page_;
    bool has_outcome_aside_ = false;
};

}  // namespace brokerscope::gui
