#pragma once
// The transport bar of a run, with its one time axis.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/screen/playback/marks.h"
#include "sim/screen/playback/time_axis.h"

#include <QWidget>

namespace brokerscope::gui {

class Commands;

class TimelinePanel : public QWidget {
    Q_OBJECT

public:
    /// Two of its buttons run the commands `play` and `undo`.
    TimelinePanel(Workspace& workspace, Commands& commands, QWidget* parent = nullptr);

    const sim::TimeAxis& axis() const { return axis_; }
    Canvas& canvas() { return *canvas_; }
    /// From now on it is the bar of a run that goes on, and not that of the open one.
    void showInstead(std::function<sim::stage::Transport()> transport,
                     std::function<void(std::string_view entity, double across)> press) {
        live_ = std::move(transport);
        press_live_ = std::move(press);
    }
    /// During a challenge, the future can be clicked.
    void setActing(bool acting, bool may_move_ends = false) {
        acting_ = acting;
        moves_own_ends_ = may_move_ends;
    }
    /// Those of a partition (empty: the first), or none.
    void showTracks(std::optional<std::string> partition);
    /// A lesson shows only what has been played.
    void setInLesson(bool in_lesson) { in_lesson_ = in_lesson; }

Q_SIGNALS:
    void faultEndMoved(const sim::MovedEnd& moved);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void measureTracks();
    double across(QPointF place);
    double scale() const;
    void fitHeight();
    void listBranches();
    void press(const QString& entity, QPointF place);
    sim::scene::TimelineState state();
    sim::scene::DrawList picture(sim::scene::Size size);

    Workspace& workspace_;
    Commands& commands_;
    Canvas* canvas_;
    std::function<sim::stage::Transport()> live_;
    std::function<void(std::string_view, double)> press_live_;
    std::optional<sim::RunMarks> marks_;
    RecordingPtr marked_;
    sim::TimeAxis axis_;
    std::optional<std::string> tracked_;
    std::vector<sim::scene::Track> tracks_;
    JobId job_ = 0;
    bool in_lesson_ = false;
    bool acting_ = false, moves_own_ends_ = false;
};

}  // namespace brokerscope::gui
