// What the sandbox's transport bar shows. See pad.h.
#include "sim/screen/sandbox/screen/pad.h"

namespace brokerscope::sim::sandbox {

namespace {

scene::TimelineState timeline_of(const Pad& pad) {
    const core::Instant now = pad.sandbox.now();
    scene::TimelineState state{.horizon = pad.sandbox.live(),
                               .cursor = now,
                               .end = timeline_end(pad.sandbox),
                               .clock = clock_text(now)};
    if (now == state.horizon) state.clock = pad.say("Live, {}", state.clock);
    for (const Firing& firing : pad.run.firings())
        if (auto mark = mark_of(firing, pad.language)) state.marks.push_back(std::move(*mark));
    for (const Harm& harm : pad.account.harms())
        // There is no trace, and so no event to go to.
        state.marks.emplace_back(scene::harm_mark(harm)).event = trace::no_event;
    for (const stage::Cast::Reader& group : pad.source.cast.readers)
        for (const auto& start :
             pad.source.history.rebalances.of(pad.source.name(group.name), pad.source.now()))
            if (auto mark = scene::rebalance_mark(start.value, start.time, pad.language))
                state.marks.push_back(*std::move(mark));
    return state;
}

}  // namespace

std::optional<scene::TimelineMark> mark_of(const Firing& firing, std::string_view language) {
    scene::TimelineMark mark = scene::fault_mark(
        firing.time, firing.action, firing.nodes.empty() ? "" : firing.nodes.front(), language);
    if (firing.action.starts_with("disk.") && firing.action != "disk.flush") {
        mark.icon = Icon::close;
        mark.label = msg("Disk fault").in(language);
    }
    if (mark.icon == Icon::none) return std::nullopt;
    if (firing.action == "lose" && firing.api != core::ApiKey::none)
        mark.label =
            (firing.kind == trace::Kind::request ? msg("Request dropped") : msg("Response dropped"))
                .in(language);
    return mark;
}

core::Instant timeline_end(const Sandbox& sandbox) {
    core::Instant end{core::seconds(40).ns};
    while (end <= sandbox.live()) end.ns += end.ns / 2;
    return end;
}

stage::Transport transport_of(const Pad& pad) {
    stage::Transport transport{.timeline = timeline_of(pad),
                               .is_playing = pad.state.is_playing,
                               .is_at_start = pad.sandbox.now().ns == 0,
                               .can_undo = pad.sandbox.can_undo(),
                               .speed = speeds[pad.state.speed],
                               .more = {{"reset", pad.say("Reset")}, {"save", pad.say("Save…")}}};
    if (pad.state.is_real_time)
        transport.clock = stage::Transport::Clock::real;
    else if (pad.state.is_playing && slowdown_of(pad.sandbox, pad.state) == slow_motion)
        transport.clock = stage::Transport::Clock::slow;
    if (pad.state.shows_all_controls)
        transport.more.insert(transport.more.begin(), {"rewind", pad.say("Rewind")});
    return transport;
}

}  // namespace brokerscope::sim::sandbox
