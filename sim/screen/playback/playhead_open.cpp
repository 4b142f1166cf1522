// How the cursor plays an open recording. Its story is not known in advance, so the pace follows
// from the present moment.

#include "sim/picture/scene/timeline/timeline.h"
#include "sim/screen/playback/playhead.h"

#include <algorithm>

namespace brokerscope::sim {

void Playhead::take_over(Playhead& earlier) {
    hop_seconds_ = earlier.hop_seconds_;
    playing_ = earlier.playing_;
    has_played_ = earlier.has_played_;
    is_real_time_ = earlier.is_real_time_;
    reduced_motion_ = earlier.reduced_motion_;
    slowdown_ = earlier.slowdown_;
    painter_ = earlier.painter_;
    motion_ = std::exchange(earlier.motion_, {});
    // A command takes a millisecond, which is no jump.
    if (time_ < earlier.time_ || time_ - earlier.time_ > core::milliseconds(1)) motion_.cut();
}

/// How many times slower than its speed the clock runs now.
int Playhead::slowdown() {
    if (is_real_time_) return 1;
    const auto is_recent = [this](core::Instant time) {
        return time <= time_ && time_ - time < core::milliseconds(400);
    };
    const auto is_blow = [&](const FaultView& fault) {
        return is_recent(fault.since) && !scene::is_on_purpose(view().names().text(fault.action));
    };
    // Of a long series of harms, only the first is news.
    const auto harms = recording_->harms();
    const auto first = std::ranges::lower_bound(harms, time_ - core::seconds(15), {}, &Harm::time);
    if (std::ranges::any_of(view().faults(), is_blow) ||
        (first != harms.end() && is_recent(first->time)))
        return slow_motion;
    // In real time, a record would cross the stage in a quarter of a second. A produced one has
    // the longest way, from the buffer to the end of its log.
    int slowdown = 1;
    for (const MessageView& one : view().in_flight())
        if (time_ - one.sent <= 2 * hop_ && history().cargo.contains(one.message.message))
            slowdown = std::max(slowdown, one.message.api == core::ApiKey::produce &&
                                                  one.message.kind == trace::Kind::request
                                              ? 3
                                              : 2);
    return slowdown;
}

void Playhead::play_open(double seconds) {
    // As it would pass without a slowdown.
    core::Duration left = from_seconds(seconds * speed());
    if (reduced_motion_ || !motion_.is_watched_for(seconds)) {
        motion_.cut();
        slowdown_ = slowdown();
        return move_to(time_ + left / slowdown_);
    }
    const core::Duration beat = from_seconds(scene::Motion::beat_seconds * speed());
    const auto on_beat = [this] {
        take_beat();
        slowdown_ = slowdown();
    };
    if (!motion_.has_begun()) on_beat();
    while (left.ns >= slowdown_) {
        const std::int64_t step = beat.ns / slowdown_;
        const core::Duration due{step - (time_.ns % step)};
        const core::Duration part = std::min(due, left / slowdown_);
        move_to(time_ + part);
        motion_.pass(scene::Motion::beat_seconds * static_cast<double>(part.ns) /
                     static_cast<double>(step));
        left = left - part * slowdown_;
        if (part == due) on_beat();
    }
}

}  // namespace brokerscope::sim
