// The sandbox in the viewer: its stage, and its transport bar. See controls.h.

#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/controls/staging.h"
#include "sim/screen/sandbox/controls/words.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

scene::TimelineState Controls::timeline(std::string_view language) const {
    const Playthrough& run = sandbox_.run();
    if (!marks_ || marked_.lock() != run.shared() || marked_language_ != language) {
        marks_.emplace(run.recording(), language);
        marked_ = run.shared();
        marked_language_ = language;
    }
    marks_->read_on(run.recording());
    scene::TimelineState state = marks_->timeline(run, Future::hidden, sandbox_.live());
    state.horizon = sandbox_.live();
    state.cursor = sandbox_.now();
    // The line grows in steps, so that its marks stand still.
    core::Instant end{core::seconds(40).ns};
    while (end <= state.horizon) end.ns += end.ns / 2;
    state.end = end;
    state.clock = clock_text(state.cursor);
    const Speech say(language);
    if (state.cursor == state.horizon) state.clock = say("Live, {}", state.clock);
    // After a replay, the user's faults are among the scenario's own.
    for (scene::TimelineMark& mark : state.marks) {
        if (mark.kind == scene::MarkKind::fault) mark.kind = scene::MarkKind::edit;
        // Nobody could catch the end of a bar while it grows.
        if (!sandbox_.node_struck_at(mark.time) ||
            (run.playing() && mark.until >= state.cursor && state.cursor == state.horizon))
            mark.faults.clear();
    }
    state.may_move_ends = !state_.preferences.is_slide;
    return axis_.adjusted(std::move(state));
}

stage::Transport Controls::transport(std::string_view language) const {
    const Speech say(language);
    stage::Transport bar = transport_of(sandbox_.run(), timeline(language));
    if (!state_.is_real_time && sandbox_.run().real_time())
        bar.clock = stage::Transport::Clock::ordinary;
    if (state_.preferences.is_slide) return bar;
    bar.can_undo = sandbox_.can_undo();
    if (sandbox_.can_redo()) bar.more.push_back({"redo", say("Redo")});
    if (state_.shows_all_controls) bar.more.push_back({"rewind", say("Rewind")});
    bar.more.push_back({"reset", say("Reset")});
    bar.more.push_back({"save", say("Save…")});
    return bar;
}

std::string Controls::refusal(std::string_view language) const {
    if (!std::holds_alternative<Refusal>(state_.notice)) return {};
    return Words(sandbox_, language).hint(state_, tool());
}

scene::DrawList Controls::picture(const scene::Look& look, bool is_animated) const {
    const auto complete = [&](stage::Options& options) {
        options = staged(viewer_.staging(), sandbox_, state_, look.language);
    };
    scene::DrawList list = viewer_.draw(View::stage,
                                        {.run = sandbox_.run(),
                                         .has_controls = true,
                                         .is_animated = is_animated,
                                         .stage_live = complete},
                                        look);
    has_bars_ = std::ranges::any_of(
        list.entities, [](const scene::Entity& one) { return one.id.starts_with("row:"); });
    return list;
}

}  // namespace brokerscope::sim::sandbox
