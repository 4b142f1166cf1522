// Where the parts of the sandbox's screen go. See screen.h.

#include "sim/screen/sandbox/screen/callout.h"
#include "sim/screen/sandbox/screen/pad.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

scene::DrawList Screen::draw(const scene::Theme& theme, std::string_view language,
                             scene::Size size) const {
    const bool is_slide = state_.preferences.is_slide;
    const auto with_rows = [&](int rows) {
        return Layout(size, rows, state_.preferences.is_presenting);
    };
    Layout at = is_slide ? Layout::of_slide(size) : with_rows(state_.shows_all_controls ? 2 : 1);
    // The further settings and the further faults need this much to share a row.
    constexpr double shared_row_width = 1340;
    if (!is_slide && state_.shows_all_controls && at.size.width < shared_row_width)
        at = with_rows(3);
    scene::DrawList list{.size = at.size, .ground = theme.ground};
    Pad pad(list, theme, language, sandbox_, state_);
    const Rect top{margin, 6, at.callout.width, 60};
    const double tools_end = is_slide ? top.centre().x : draw_tools(pad, top);
    draw_scoreboard(pad, {tools_end, top.y, top.right() - tools_end, top.height},
                    pad.account.scores());
    draw_board(pad, {margin, top.bottom(), top.width, at.callout.y - top.bottom() - 4});
    if (is_slide) {
        stage::Transport bar = transport_of(pad);
        bar.can_undo = false;
        bar.more.clear();
        draw_transport(pad, at.transport, bar);
    } else if (state_.shows_whole_answer()) {
        // The board keeps its place and its size.
        draw_transport(pad, at.callout, transport_of(pad));
        draw_explanation(pad, at.explanation, callout_of(pad).value_or(Callout{}));
    } else {
        draw_callout(pad, at.callout);
        draw_transport(pad, at.transport, transport_of(pad));
        draw_settings(pad, at.settings);
    }
    return scene::scaled(std::move(list), at.factor);
}

scene::DrawList Screen::draw_upright(const scene::Theme& theme, std::string_view language,
                                     double width) const {
    const double factor = upright_factor(width);
    scene::DrawList list{.size = {std::max(width, 43.0) / factor, 0}, .ground = theme.ground};
    Pad pad(list, theme, language, sandbox_, state_);
    Rect rest{upright_margin, 8, list.size.width - 2 * upright_margin, 0};
    // Play, the callout and the logs come first, so that they need no scrolling.
    rest.y = stack_scoreboard(pad, rest, pad.account.scores());
    rest.y = draw_transport(pad, rest, transport_of(pad));
    rest.y = stack_tools(pad, rest);
    // A blockage gets none here: they come and go, and each would move the board under the finger.
    if (auto callout = callout_of(pad)) {
        callout->buttons.push_back(close_button(pad));
        rest.y = stack_callout(pad, rest, *callout);
    }
    for (const auto draw_part : {stack_board, stack_settings, stack_layer_menu})
        rest.y = draw_part(pad, rest);
    list.size.height = rest.y;
    return scene::scaled(std::move(list), factor);
}

}  // namespace brokerscope::sim::sandbox
