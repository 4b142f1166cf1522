#pragma once
// The world as it is at the cursor: the stage and, under it, the logs, or how it came to be so as
// space and time, or what a broker's disk has of it; a second run beside it.

#include "gui/canvas/canvas.h"
#include "gui/engine/disk_watch.h"
#include "gui/engine/workspace.h"
#include "gui/panels/pictures.h"
#include "sim/teach/playback/views.h"
#include "sim/tell/scene/figure_chart.h"

#include <QWidget>

#include <array>
#include <cstdint>
#include <functional>

class QLabel;
class QSplitter;

namespace brokerscope::gui {

class Acting;
class SecondWorld;

class WorldPanel : public QWidget {
    Q_OBJECT
public:
    using Shows = sim::View;

    explicit WorldPanel(Workspace& workspace, QWidget* parent = nullptr);

    Canvas& stage() { return *stage_; }
    Canvas& logs() { return *logs_; }
    Canvas& spaceTime() { return *space_time_; }
    Canvas& load() { return *load_; }
    Canvas& disk() { return *disk_; }
    std::array<Canvas*, 5> canvases() { return {stage_, logs_, space_time_, load_, disk_}; }
    Shows shows() const { return shows_; }
    StageForm form() const;
    void setShows(Shows shows);
    /// As if this entity had been clicked, in sight or not.
    void goTo(const QString& entity) { choose(entity, {}); }
    /// Asked at each click first: true, and the click was for somebody else.
    void setTaker(std::function<bool(const QString&)> taker) { taker_ = std::move(taker); }
    /// A second run at the right, on the clock of the first, each under its title; null: none.
    void compareWith(const RecordingPtr& recording, std::function<Position()> position,
                     const QString& first_title, const QString& second_title);
    void setTitles(const QString& first, const QString& second);
    /// Of the left and the right run, as shown.
    std::pair<QString, QString> titles() const;
    SecondWorld& second() { return *second_; }
    /// In place of the world: figures of several runs. Without bars the world comes back.
    void showFigures(sim::scene::FigureChart chart);
    Canvas& figures() { return *figures_; }
    /// It carries out the tools above the stage.
    void setActing(Acting& acting) { acting_ = &acting; }
    /// A tool, `button:cancel` or another of the stage's own controls. False: it did nothing.
    bool pressControl(const std::string& id);
    /// What a lesson's step shows on the stage.
    void setStaging(const sim::stage::Options& step);
    void setCountsAreButtons(bool are_buttons);
    /// With the user's own choices, for a picture that takes no clicks.
    sim::stage::Options staging() const;
    const sim::scene::LogsOptions& logsView() const { return logs_view_; }
    /// What is known of the disk that is shown. Pre: something is open.
    sim::scene::DiskShown diskShown() const;
    /// Shows how it is found in the log: `4711`, an offset, or `3.2s`, a time; empty: nothing is
    /// looked for. False: it is neither.
    bool findOnDisk(const std::string& what);
    /// The record that a lesson points at; `shown` false: nothing.
    void findFocusOnDisk(bool shown);
    /// The same, as a person writes it.
    void askWhatToFind();

Q_SIGNALS:
    void restaged();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void watchWorkspace();
    void divide();
    void restage();
    void tellTimes();
    void choose(const QString& entity, Qt::KeyboardModifiers modifiers);
    void scrollLogs(double steps);
    bool pressInLogs(const std::string& id);
    void followFocus();
    void startAgain();
    /// The disk is that of the broker that an entity is, or lies on.
    void turnDisk(std::string_view entity);
    void askForDisk();

    Workspace& workspace_;
    QSplitter* splitter_;
    Canvas* stage_;
    Canvas* logs_;
    Canvas* space_time_;
    Canvas* load_;
    Canvas* disk_;
    DiskWatch disk_watch_;
    Canvas* figures_;  ///< over all of it, while there are any
    sim::scene::FigureChart chart_;
    SecondWorld* second_;
    sim::stage::Choices choices_;
    Acting* acting_ = nullptr;
    bool counts_are_buttons_ = false;
    QLabel* first_title_;
    QLabel* second_title_;
    QString first_name_;  ///< what the titles say beside the time
    QString second_name_;
    sim::scene::LogsOptions logs_view_;
    std::optional<sim::Sought> sought_;
    std::string disk_node_;  ///< whose disk is shown; empty: that of the first replica
    Shows shows_ = Shows::stage;
    std::function<bool(const QString&)> taker_;
};

}  // namespace brokerscope::gui
