#include "gui/engine/playback.h"

#include "sim/screen/inspector/entity_ref.h"

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

Playback::Playback(RecordingPtr recording, QObject* parent)
    : QObject(parent), Playhead(std::move(recording)) {
    timer_.setTimerType(Qt::PreciseTimer);
    timer_.setInterval(16);
    connect(&timer_, &QTimer::timeout, this, [this] {
        const qint64 passed = real_.nsecsElapsed();
        real_.start();
        advance(std::min(static_cast<double>(passed) / 1e9, 0.1));
        if (playing()) return;
        if (!is_moving()) timer_.stop();
        Q_EMIT settling();
    });
}

bool Playback::towards(std::string_view entity, bool forward) {
    const auto wanted = sim::ui::parseEntity(entity, reader().names());
    return wanted &&
           step_to([&](const trace::Event& event) { return concerns(event, *wanted); }, forward);
}

void Playback::setTimerRunning(bool running) {
    if (!running) return timer_.stop();
    real_.start();
    timer_.start();
}

void Playback::on_playing_changed(bool playing) {
    // Without a timer, nothing would bring the picture to rest.
    if (!playing && !use_timer_) come_to_rest();
    setTimerRunning(is_moving() && use_timer_);
    if (!playing) Q_EMIT settling();
    Q_EMIT playingChanged(playing);
}

void Playback::setTimer(bool on) {
    use_timer_ = on;
    setTimerRunning(on && playing());
}

void Playback::playFor(double seconds) {
    const bool timed = std::exchange(use_timer_, false);
    timer_.stop();
    play();
    advance(seconds);
    use_timer_ = timed;
}

}  // namespace brokerscope::gui
