#pragma once
// The bar below every stage: step, play, the timeline, undo and the speed.

#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/stage/marks.h"

namespace brokerscope::sim::stage {

struct Transport {
    enum class Clock : std::uint8_t { ordinary, skipping, slow, real };

    scene::TimelineState timeline;
    bool is_playing = false;
    bool is_at_start = false;
    bool is_at_end = false;
    bool can_undo = false;
    double speed = 1;  ///< 0: fast-forward
    Clock clock = Clock::ordinary;
    std::vector<Button> more = {};
};

/// A narrow bar has a second row of buttons, and no tracks.
double transport_height(double width, std::size_t tracks = 0);
/// Entities: those of the timeline, and the buttons `back`, `play`, `forward`, `undo` and `speed`.
/// With tracks, also `axis:+` and `axis:-`.
scene::DrawList draw(const Transport& transport, const scene::Look& look);

}  // namespace brokerscope::sim::stage
