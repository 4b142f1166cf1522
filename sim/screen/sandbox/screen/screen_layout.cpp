// The viewer's stage and transport bar, with the sandbox's controls around them. See screen.h.

#include "sim/picture/scene/side_by_side.h"
#include "sim/picture/stage/close_ups/close_ups.h"
#include "sim/picture/stage/headline.h"
#include "sim/screen/sandbox/screen/callout.h"
#include "sim/screen/sandbox/screen/pad.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

scene::TimelineState Screen::timeline(std::string_view language) const {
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
    for (scene::TimelineMark& mark : state.marks)
        if (mark.kind == scene::MarkKind::fault) mark.kind = scene::MarkKind::edit;
    return state;
}

stage::Transport Screen::transport(const Pad& pad) const {
    stage::Transport bar = transport_of(pad.run, timeline(pad.language));
    if (!state_.is_real_time && pad.run.real_time()) bar.clock = stage::Transport::Clock::ordinary;
    if (state_.preferences.is_slide) return bar;
    bar.can_undo = sandbox_.can_undo();
    if (state_.shows_all_controls) bar.more.push_back({"rewind", pad.say("Rewind")});
    bar.more.push_back({"reset", pad.say("Reset")});
    bar.more.push_back({"save", pad.say("Save…")});
    return bar;
}

/// Without a height, it is upright. Returns where it ends.
double Screen::draw_stage(Pad& pad, double top, double height, bool is_animated) const {
    scene::DrawList list =
        viewer_.draw(View::stage,
                     {.run = sandbox_.run(),
                      .has_controls = true,
                      .is_animated = is_animated,
                      .stage_live = [&](stage::Options& options) { options = pad.staging; }},
                     {pad.theme, pad.language, {pad.list.size.width, height}});
    pad.has_bars = std::ranges::any_of(
        list.entities, [](const scene::Entity& one) { return one.id.starts_with("row:"); });
    scene::append(pad.list, list, {0, top});
    return top + list.size.height;
}

scene::DrawList Screen::draw(const scene::Theme& theme, std::string_view language, scene::Size size,
                             bool is_animated) const {
    const Layout at = state_.preferences.is_slide ? Layout::of_slide(size)
                                                  : Layout(size, state_.shows_all_controls ? 3 : 1,
                                                           state_.preferences.is_presenting);
    scene::DrawList list{.size = at.size, .ground = theme.ground};
    Pad pad(list, theme, language, sandbox_, state_, viewer_.staging());
    draw_stage(pad, 0, at.callout.y - 4, is_animated);
    if (!pad.staging.is_menu_open)
        draw_topics(
            pad, {margin, stage::headline_height(pad.staging, at.size.width), at.callout.width, 0});
    if (state_.preferences.is_slide) {
        draw_transport(pad, at.transport, transport(pad));
    } else if (state_.shows_whole_answer()) {
        // The stage keeps its place and its size.
        draw_transport(pad, at.callout, transport(pad));
        draw_explanation(pad, at.explanation, callout_of(pad).value_or(Callout{}));
    } else {
        draw_callout(pad, at.callout);
        draw_transport(pad, at.transport, transport(pad));
        draw_settings(pad, at.settings);
    }
    return scene::scaled(std::move(list), at.factor);
}

scene::DrawList Screen::draw_upright(const scene::Theme& theme, std::string_view language,
                                     double width, bool is_animated) const {
    const double factor = upright_factor(width);
    scene::DrawList list{.size = {std::max(width, 43.0) / factor, 0}, .ground = theme.ground};
    Pad pad(list, theme, language, sandbox_, state_, viewer_.staging());
    Rect rest{upright_margin, 0, list.size.width - 2 * upright_margin, 0};
    // Play, the callout and the logs come first, so that they need no scrolling.
    rest.y = draw_transport(pad, rest, transport(pad));
    // A blockage gets none here: they come and go, and each would move the board under the finger.
    if (auto callout = callout_of(pad)) {
        callout->buttons.push_back(close_button(pad));
        rest.y = stack_callout(pad, rest, *callout) - 10;
    }
    rest.y = draw_stage(pad, rest.y, 0, is_animated);
    rest.y = draw_topics(pad, rest) + 8;
    rest.y = offer_course(pad, rest);
    rest.y = stack_settings(pad, rest);
    if (stage::Pad marks(list, theme, pad.source); pad.staging.is_menu_open)
        rest.y = stage::draw_layer_menu(marks, rest) + 8;
    list.size.height = rest.y;
    return scene::scaled(std::move(list), factor);
}

scene::DrawList Screen::frame(const scene::Theme& theme, std::string_view language,
                              scene::Size size, bool is_upright) {
    return is_upright ? draw_upright(theme, language, size.width, true)
                      : draw(theme, language, size, true);
}

}  // namespace brokerscope::sim::sandbox
