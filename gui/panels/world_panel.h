#pragma once
// The viewer's picture of the open run (sim/screen/viewer), and that of a second run next to it.

#include "gui/canvas/canvas.h"
#include "gui/engine/disk_watch.h"
#include "gui/engine/workspace.h"
#include "sim/picture/scene/charts/figure_chart.h"

#include <QWidget>

#include <array>
#include <functional>

class QLabel;

namespace brokerscope::gui {

class WorldPanel : public QWidget {
    Q_OBJECT
public:
    using Shows = sim::View;

    explicit WorldPanel(Workspace& workspace, QWidget* parent = nullptr);

    /// It shows whichever view is chosen.
    Canvas& stage() { return *sides_[0].canvas; }
    Canvas& beside() { return *sides_[1].canvas; }
    Shows shows() const { return workspace_.viewer().view(); }
    void setShows(Shows shows);
    /// Call after a change to the workspace's viewer.
    void refresh();
    /// Without controls, and with both runs of a comparison. Pre: a run is open.
    sim::scene::DrawList exported(Shows view);

    /// As if this entity had been clicked, in sight or not.
    void goTo(const QString& entity) { choose(entity, {}); }
    /// Asked at each click first: true, and the click was for somebody else.
    void setTaker(std::function<bool(const QString&)> taker) { taker_ = std::move(taker); }
    /// Asked for each picture.
    void setIsDocument(std::function<bool()> is_document) { is_document_ = std::move(is_document); }
    /// A tool, `button:cancel` or another of the stage's own controls. False: it did nothing.
    bool pressControl(const std::string& id);
    /// What a lesson's step shows on the stage.
    void setStaging(const sim::stage::Options& step);
    /// The same, whatever the user has zoomed to.
    void restage(const sim::stage::Options& staging);

    /// A second run at the right or below, on the clock of the first, each under its title; null:
    /// none.
    void compareWith(const RecordingPtr& recording, std::function<Position()> position,
                     const QString& first_title, const QString& second_title);
    bool comparing() const { return second_ != nullptr; }
    void setTitles(const QString& first, const QString& second);

    /// In place of the world: figures of several runs. Without bars the world comes back.
    void showFigures(sim::scene::FigureChart chart);
    Canvas& figures() { return *figures_; }

    /// Asks for an offset or a time to look up on the disk.
    void askWhatToFind();

Q_SIGNALS:
    void restaged();
    void actWanted(const sim::Act& act);
    void menuWanted(const QString& entity, QPoint global);
    void findWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    struct Side {
        Canvas* canvas = nullptr;
        QLabel* title = nullptr;
        DiskWatch* disk = nullptr;
        QString name = {};  ///< what its title says besides the time
    };

    sim::scene::DrawList picture(std::size_t side, Shows view, sim::scene::Size size,
                                 bool is_on_screen);
    void followWorkspace();
    void repaintPictures();
    void placeSecondRun();
    void tellTimes();
    void choose(const QString& entity, Qt::KeyboardModifiers modifiers);
    void askForDisks();

    Workspace& workspace_;
    std::array<Side, 2> sides_;
    std::unique_ptr<sim::Playhead> second_;
    std::function<Position()> second_position_;
    bool is_stacked_ = false;
    Canvas* figures_;  ///< over all of it, while there are any
    sim::scene::FigureChart chart_;
    std::function<bool(const QString&)> taker_;
    std::function<bool()> is_document_;
};

}  // namespace brokerscope::gui
