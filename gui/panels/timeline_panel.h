#pragma once
// Time: the buttons that move the cursor, the line of what has happened, the pace.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/tell/scene/timeline.h"

#include <QWidget>

#include <optional>
#include <vector>

class QLabel;
class QToolButton;

namespace brokerscope::gui {

class Commands;

class TimelinePanel : public QWidget {
    Q_OBJECT
public:
    /// Its buttons are the commands `start`, `back`, `play`, `on`, `end`, `slower`, `faster`.
    TimelinePanel(Workspace& workspace, Commands& commands, QWidget* parent = nullptr);

    Canvas& canvas() { return *canvas_; }

    /// While a person is to act: the future can be clicked, an idle end of the run is omitted until
    /// the cursor is there, and only the current branch is shown, so that the stage keeps its size.
    void setActing(bool acting);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QToolButton* button(const QString& command);
    void retranslate();
    void retheme();
    void showTime();
    void showPace();
    void fitHeight();
    void listBranches();
    void zoomToActivity(sim::scene::TimelineState& state);
    void press(const QString& entity, QPointF place);
    void scrub(QPointF place);
    void collectMarks();
    std::vector<sim::scene::TimelineMark> violations(std::size_t branch);
    sim::scene::TimelineState state();
    void addFaultsToCome(sim::scene::TimelineState& state);
    sim::scene::Size size() const;

    /// Marks of one run as far as the cursor has been on it.
    struct Seen {
        RecordingPtr recording;
        std::size_t places = 0;
        core::Instant reached;
        std::vector<sim::scene::TimelineMark> marks;
        std::optional<std::vector<sim::scene::TimelineMark>> violations;  ///< once all may be seen
    };

    Workspace& workspace_;
    Commands& commands_;
    Canvas* canvas_;
    QLabel* rate_;
    QToolButton* branches_;  ///< shown if some branches have no row
    std::vector<QToolButton*> buttons_;
    std::vector<Seen> seen_;  // by branch
    bool acting_ = false;
    RecordingPtr planned_run_;  // of `planned_`
    std::vector<sim::scene::TimelineMark> planned_;
    RecordingPtr zoomed_run_;  // of `active_until_`
    std::optional<core::Instant> active_until_;
};

}  // namespace brokerscope::gui
