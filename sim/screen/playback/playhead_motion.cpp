// The stills that make a playing run's frames. See sim/picture/scene/motion.h.

#include "sim/screen/playback/playhead.h"

#include <algorithm>

namespace brokerscope::sim {

scene::DrawList Playhead::frame(Painter painter, std::uint64_t setup) {
    painter_ = std::move(painter);
    return motion_.frame(painter_(moment()), setup);
}

void Playhead::take_beat() { motion_.beat(painter_(moment())); }

/// Stops on each beat before `until`, which is `seconds` of the screen away.
void Playhead::take_beats(core::Instant until, double seconds) {
    constexpr double beat = scene::Motion::beat_seconds;
    if (!motion_.has_begun()) take_beat();
    const StoryClock* clock = running_clock();
    const double uniform = rate();
    const core::Instant from = clock_;
    double passed =
        clock != nullptr ? clock->seconds_at(from) / speed() : in_seconds(from - start_) / uniform;
    const double end = passed + seconds;
    for (auto number = static_cast<std::int64_t>(passed / beat);; ++number) {
        const double due = static_cast<double>(number) * beat;
        const core::Instant time =
            clock != nullptr ? clock->time_at(due * speed()) : start_ + from_seconds(due * uniform);
        if (time >= until || due > end + beat) break;
        if (time < from) continue;
        put(place_after(time), time);
        motion_.pass(std::max(due - passed, 0.0));
        passed = due;
        take_beat();
    }
    motion_.pass(std::max(end - passed, 0.0));
}

void Playhead::follow(const Playhead& leader, const Position& position) {
    scene::Motion own = std::exchange(motion_, {});
    seek(position);
    motion_ = std::move(own);
    if (painter_) motion_.follow(leader.motion_, [this] { return painter_(moment()); });
}

}  // namespace brokerscope::sim
