// The sandbox's clock, and the stills that make its frames. See sim/picture/scene/motion.h.

#include "core/base/hash.h"
#include "sim/screen/sandbox/screen/pad.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::sandbox {

int slowdown_of(const Sandbox& sandbox, const ViewState& state) {
    if (!state.preferences.follows_story || state.is_real_time) return 1;
    const Playthrough& run = sandbox.run();
    const auto is_recent = [now = run.now()](core::Instant time) {
        return time <= now && now - time < core::milliseconds(400);
    };
    const Harm* harm = shown_harm(state, sandbox);
    if (harm != nullptr && is_recent(harm->time)) return slow_motion;
    for (const Firing& firing : run.firings() | std::views::reverse) {
        if (!is_recent(firing.time)) break;
        if (mark_of(firing, "en")) return slow_motion;
    }
    // In real time, a record would cross the stage in a quarter of a second. A produced one has
    // the longest way, from the buffer to the end of its log.
    int slowdown = 1;
    for (const MessageView& one : run.view().in_flight())
        if (run.now() - one.sent <= replication_latency &&
            run.history().cargo.contains(one.message.message))
            slowdown = std::max(slowdown, one.message.api == core::ApiKey::produce &&
                                                  one.message.kind == trace::Kind::request
                                              ? 3
                                              : 2);
    return slowdown;
}

scene::DrawList Screen::frame(const scene::Theme& theme, std::string_view language,
                              scene::Size size, bool is_upright) {
    painter_ = [&theme, tongue = std::string(language), size, is_upright](const Screen& screen) {
        return is_upright ? screen.draw_upright(theme, tongue, size.width)
                          : screen.draw(theme, tongue, size);
    };
    if (sandbox_.now() != animated_) motion_.cut();
    const auto zoom = static_cast<std::uint64_t>(state_.zoom.value_or(-1) + 1);
    return motion_.frame(painter_(*this), core::hash_step(state_.topic, zoom));
}

void Screen::play(double seconds) {
    const auto in_run = [this](double of_screen) {
        return core::Duration{static_cast<std::int64_t>(of_screen * speeds[state_.speed] * 1e9)};
    };
    // As it would pass without a slowdown.
    core::Duration left = in_run(seconds);
    const bool is_animated = !sandbox_.is_catching_up() && !state_.preferences.reduces_motion &&
                             motion_.is_watched_for(seconds);
    if (!is_animated || sandbox_.now() != animated_) motion_.cut();
    if (!is_animated) {
        sandbox_.advance(left / slowdown_of(sandbox_, state_));
        return;
    }
    const core::Duration beat = in_run(scene::Motion::beat_seconds);
    const auto take_beat = [this] {
        notice_harm();
        motion_.beat(painter_(*this));
        slowdown_ = slowdown_of(sandbox_, state_);
    };
    if (!motion_.has_begun()) take_beat();
    while (left.ns >= slowdown_ && sandbox_.now() < time_max) {
        const std::int64_t step = beat.ns / slowdown_;
        const core::Duration due{step - (sandbox_.now().ns % step)};
        const core::Duration part = std::min(due, left / slowdown_);
        sandbox_.advance(part);
        motion_.pass(scene::Motion::beat_seconds * static_cast<double>(part.ns) /
                     static_cast<double>(step));
        left = left - part * slowdown_;
        if (part == due) take_beat();
    }
    animated_ = sandbox_.now();
}

}  // namespace brokerscope::sim::sandbox
