#pragma once
// The transport bar of a run, with a row in its timeline for each branch.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/screen/viewer/branch_marks.h"

#include <QWidget>

namespace brokerscope::gui {

class Commands;

class TimelinePanel : public QWidget {
    Q_OBJECT

public:
    /// Two of its buttons run the commands `play` and `undo`.
    TimelinePanel(Workspace& workspace, Commands& commands, QWidget* parent = nullptr);

    Canvas& canvas() { return *canvas_; }
    /// During a challenge, the future can be clicked. Only the current branch is shown, so that the
    /// stage keeps its size.
    void setActing(bool acting);
    /// A lesson shows only what has been played.
    void setInLesson(bool in_lesson) { in_lesson_ = in_lesson; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    int rows() const;
    double scale() const;
    void fitHeight();
    void listBranches();
    void press(const QString& entity, QPointF place);
    void noteCursor();
    sim::scene::TimelineState state();
    sim::scene::DrawList picture(sim::scene::Size size);

    Workspace& workspace_;
    Commands& commands_;
    Canvas* canvas_;
    sim::BranchMarks marks_;
    bool in_lesson_ = false;
    bool acting_ = false;
};

}  // namespace brokerscope::gui
