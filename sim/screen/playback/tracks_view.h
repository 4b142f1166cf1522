#pragma once
// A run's tracks on one time axis, which zooms around the cursor.

#include "sim/screen/playback/playhead.h"
#include "sim/screen/playback/run_tracks.h"

namespace brokerscope::sim {

class TracksView {
public:
    static constexpr double height = 104;

    /// Entities: `track-time`, `button:tracks-in`, `button:tracks-out`, and a `mark:track:…` for
    /// each row's name, whose description says what the row shows.
    scene::DrawList draw(const RunTracks& tracks, const Playhead& playhead,
                         const scene::Look& look);
    /// Seeks or zooms. False: the entity is not one of these.
    bool press(std::string_view entity, double across, Playhead& playhead);

private:
    /// The axis stands still until the cursor leaves it.
    void follow(core::Instant cursor, core::Instant end);

    int zoom_ = 0;  // each step halves the axis
    core::Instant from_;
    core::Duration span_;
};

}  // namespace brokerscope::sim
