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

    Canvas& canvas() { return *canvas_; }
    /// During a challenge, the future can be clicked.
    void setActing(bool acting) { acting_ = acting; }
    /// Those of a partition (empty: the first), or none.
    void showTracks(std::optional<std::string> partition);
    /// A lesson shows only what has been played.
    void setInLesson(bool in_lesson) { in_lesson_ = in_lesson; }

Q_SIGNALS:
    void faultEndMoved(const sim::MovedEnd& moved);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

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
    std::optional<sim::RunMarks> marks_;
    RecordingPtr marked_;
    sim::TimeAxis axis_;
    std::optional<std::string> tracked_;
    std::vector<sim::scene::Track> tracks_;
    JobId job_ = 0;
    bool in_lesson_ = false;
    bool acting_ = false;
};

}  // namespace brokerscope::gui
