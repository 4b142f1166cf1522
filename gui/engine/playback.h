#pragma once
// The playhead of sim/screen/playback as a Qt object: a timer advances it 60 times a second while
// it plays, and it reports its changes as signals.

#include "gui/engine/engine.h"
#include "sim/screen/playback/playhead.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <string_view>

namespace brokerscope::gui {

using sim::Position;

class Playback : public QObject, public sim::Playhead {
    Q_OBJECT

public:
    explicit Playback(RecordingPtr recording, QObject* parent = nullptr);

    /// To the next or previous event that concerns the entity with this id.
    bool nextOf(std::string_view entity) { return towards(entity, true); }
    bool previousOf(std::string_view entity) { return towards(entity, false); }
    /// Plays on by so much time of the screen at once, and then waits for the next call: for a
    /// film.
    void playFor(double seconds);
    /// False: no timer; whoever plays calls `advance` (scripts, tests).
    void setTimer(bool on);

Q_SIGNALS:
    void moved();
    /// The cursor stands still, and the picture is coming to rest.
    void settling();
    void playingChanged(bool playing);
    void speedChanged();
    /// The stop of `play_to`.
    void reachedStop();

private:
    void on_moved() override { Q_EMIT moved(); }
    void on_playing_changed(bool playing) override;
    void on_speed_changed() override { Q_EMIT speedChanged(); }
    void on_reached_stop() override { Q_EMIT reachedStop(); }
    bool towards(std::string_view entity, bool forward);
    void setTimerRunning(bool running);

    QTimer timer_;
    QElapsedTimer real_;
    bool use_timer_ = true;
};

}  // namespace brokerscope::gui
