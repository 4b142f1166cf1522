#include "sim/screen/playback/time_axis.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr core::Duration axis_min = core::milliseconds(4);

/// As exact as a hand can aim, so that the scenario gets `7.5s` instead of `7.4831s`.
core::Duration rounded(core::Duration length, core::Duration axis) {
    std::int64_t unit = 1;
    while (unit * 1000 <= axis.ns) unit *= 10;
    return core::Duration{std::max<std::int64_t>((length.ns + (unit / 2)) / unit, 1) * unit};
}

}  // namespace

scene::TimelineState TimeAxis::adjusted(scene::TimelineState state) {
    // The zoom's buttons are next to the tracks.
    if (state.tracks.empty()) zoom_ = 0;
    while (zoom_ > 0 && (state.horizon.ns >> zoom_) < axis_min.ns) --zoom_;
    const core::Duration span{state.horizon.ns >> zoom_};
    if (span != span_ || state.cursor < from_ || state.cursor > from_ + span)
        from_ =
            std::max(std::min(state.cursor - (span / 2), state.horizon - span), core::Instant{});
    span_ = span;
    if (zoom_ > 0) {
        state.start = from_;
        state.end = from_ + span;
    }
    const core::Duration axis = span_of(state);
    const core::Instant pointer =
        state.start +
        core::Duration{static_cast<std::int64_t>(across_ * static_cast<double>(axis.ns))};
    for (scene::TimelineMark& mark : state.marks)
        if (!dragged_.empty() && end_entity(mark) == dragged_)
            mark.until = mark.time + rounded(pointer - mark.time, axis);
    return state;
}

bool TimeAxis::zoom(std::string_view entity) {
    if (!entity.starts_with("button:axis:")) return false;
    set_halvings(zoom_ + (entity.ends_with('+') ? 1 : -1));
    return true;
}

bool TimeAxis::drag(std::string_view entity, double across) {
    if (!entity.starts_with("fault-end:")) return false;
    dragged_ = entity;
    across_ = std::clamp(across, 0.0, 1.0);
    return true;
}

std::optional<MovedEnd> TimeAxis::drop(const scene::TimelineState& shown) {
    const std::string entity = std::exchange(dragged_, {});
    for (const scene::TimelineMark& mark : shown.marks)
        if (mark.until && end_entity(mark) == entity)
            return MovedEnd{mark.faults, *mark.until - mark.time};
    return std::nullopt;
}

}  // namespace brokerscope::sim
