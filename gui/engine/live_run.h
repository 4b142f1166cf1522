#pragma once
// The window shows what programs do on a served cluster, a moment behind: what has happened is made
// again as a recording, the cursor walks to its end, and by then the next one is there.
//
// The longer a run has lasted, the longer it takes to make it again: four times as long passes
// until the next one, so that the cluster keeps its processor. Whoever moves the cursor looks at
// the past, and nothing new comes until `start`.

#include "gui/engine/served_world.h"
#include "gui/engine/workspace.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace brokerscope::gui {

class LiveRun : public QObject {
    Q_OBJECT
public:
    /// Both outlive it.
    LiveRun(Workspace& workspace, ServedWorld& served, QObject* parent = nullptr);

    /// Pre: the cluster serves. Acts of a person strike it from now on.
    void start();
    void stop();

Q_SIGNALS:
    void toggled(bool is_on);

private:
    void take();
    void show(const RecordingPtr& recording, core::Instant until);
    void walk();

    Workspace& workspace_;
    ServedWorld& served_;
    bool is_on_ = false;
    int turn_ = 0;            ///< how often it was started
    bool is_asked_ = false;   ///< what has happened
    bool is_making_ = false;  ///< a recording of it
    bool is_mine_ = false;    ///< the cursor's present move
    RecordingPtr shown_;
    QTimer steps_;
    QElapsedTimer since_;   ///< the last recording came
    QElapsedTimer making_;  ///< since the next one was asked for
    qint64 pause_ms_ = 0;   ///< before the next one is asked for
    qint64 walk_ms_ = 1;    ///< the cursor's way to the end of the last one
    core::Instant from_;    ///< where it began
    core::Instant until_;   ///< what had happened by then
};

}  // namespace brokerscope::gui
