#pragma once
// Where an instant is on the timeline, and the rows below its marks. See timeline.h.

#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <algorithm>

namespace brokerscope::sim::scene {

struct TimeAxisPlace {
    double left = 0;
    double width = 1;
    core::Instant from;
    core::Duration span;
    core::Instant cursor;

    double right() const { return left + width; }
    double x_of(core::Instant time) const {
        const double part = static_cast<double>((time - from).ns) / static_cast<double>(span.ns);
        return left + (std::clamp(part, 0.0, 1.0) * width);
    }
    bool shows(core::Instant first, core::Instant last) const {
        return last >= from && first <= from + span;
    }
};

void paint_track(Easel& easel, const TimeAxisPlace& axis, const Track& track, double top);

}  // namespace brokerscope::sim::scene
