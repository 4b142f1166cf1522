#pragma once
// The tracks below the stage, for the partition that it is zoomed to.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/screen/playback/tracks_view.h"

namespace brokerscope::gui {

class TracksPanel : public Canvas {
    Q_OBJECT
public:
    explicit TracksPanel(Workspace& workspace, QWidget* parent = nullptr);

    /// Empty: the run's first.
    void setPartition(const std::string& partition);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void measure();
    void press(const QString& entity, QPointF place);

    Workspace& workspace_;
    std::string partition_;
    sim::TracksView view_;
    std::optional<sim::RunTracks> tracks_;
    bool is_current_ = false;  ///< `tracks_` is, or soon will be, that of the open run
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
