#pragma once
// What the user does to a timeline other than seeking: zooming it, and dragging the end of a fault.

#include "sim/picture/scene/timeline/timeline.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct MovedEnd {
    std::vector<std::int32_t> faults;
    core::Duration length;
};

class TimeAxis {
public:
    /// `state` as it is to be drawn and pressed. A zoomed axis stands still until the cursor leaves
    /// it.
    scene::TimelineState adjusted(scene::TimelineState state);
    /// `button:axis:+` or `button:axis:-`. False: it is another entity.
    bool zoom(std::string_view entity);

    /// How often it has been halved.
    int halvings() const { return zoom_; }
    void set_halvings(std::int64_t count) {
        zoom_ = static_cast<int>(std::clamp<std::int64_t>(count, 0, 40));
    }

    /// The pointer holds `entity` at `across` (0 to 1) of the axis. False: it is no end of a fault.
    bool drag(std::string_view entity, double across);
    /// Ends the drag. Nothing: there was none. Pre: `shown` is the latest result of `adjusted`.
    std::optional<MovedEnd> drop(const scene::TimelineState& shown);
    void cancel_drag() { dragged_.clear(); }

private:
    int zoom_ = 0;  // each step halves the axis
    core::Instant from_;
    core::Duration span_;
    std::string dragged_;
    double across_ = 0;
};

}  // namespace brokerscope::sim
