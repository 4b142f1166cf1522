#include "sim/picture/stage/transport.h"

#include "sim/picture/scene/side_by_side.h"

#include <algorithm>

namespace brokerscope::sim::stage {

namespace {

constexpr double one_row_width = 620;
constexpr double bar_row = 44;
constexpr double bar_button = 34;
constexpr double bar_gap = 6;

std::vector<Button> leading_buttons(const Marks& pad, const Transport& transport) {
    const Button play{
        .id = "play",
        .icon = transport.is_playing ? Icon::pause : Icon::play,
        .look = Button::Look::dark,
        .name = transport.is_playing ? pad.say("Stop the clock (Space)") : pad.say("Play (Space)")};
    return {{.id = "back",
             .icon = Icon::step_back,
             .name = pad.say("Step back (←)"),
             .is_enabled = !transport.is_at_start},
            play,
            {.id = "forward",
             .icon = Icon::step_forward,
             .name = pad.say("Step forward (→)"),
             .is_enabled = !transport.is_at_end}};
}

std::vector<Button> trailing_buttons(const Marks& pad, const Transport& transport) {
    std::vector<Button> buttons;
    if (transport.can_undo) buttons.push_back({"undo", pad.say("Undo")});
    buttons.push_back({"speed", transport.speed > 0 ? pad.say("Speed {:.2g}×", transport.speed)
                                                    : pad.say("Fast-forward")});
    buttons.insert(buttons.end(), transport.more.begin(), transport.more.end());
    return buttons;
}

std::string clock_words(const Marks& pad, const Transport& transport) {
    if (transport.speed == 0) return {};
    switch (transport.clock) {
        case Transport::Clock::skipping: return pad.say("skipping");
        case Transport::Clock::slow: return pad.say("slow motion");
        case Transport::Clock::real: return pad.say("real time");
        case Transport::Clock::ordinary: break;
    }
    return {};
}

}  // namespace

double transport_height(double width, std::size_t tracks) {
    if (width < one_row_width) return 2 * bar_row;
    // Next to the tracks, there is room for the zoom.
    const auto rows = static_cast<double>(tracks);
    return bar_row + (tracks == 0 ? 0 : std::max(rows * scene::track_height, bar_button) + 4);
}

scene::DrawList draw(const Transport& transport, const scene::Look& look) {
    scene::DrawList list{.size = look.size, .ground = look.theme.panel};
    Marks pad(list, look.theme, look.language);
    const auto [width, height] = look.size;
    pad.sketch.box({0, 0, width, height}, 0, {look.theme.panel});
    pad.sketch.line({0, 0.5}, {width, 0.5}, {look.theme.hairline, 1});
    const bool is_narrow = width < one_row_width;
    const double side = is_narrow ? 12 : 24;
    const double first_row = bar_row;
    Rect place{side, (first_row - bar_button) / 2, bar_button, bar_button};
    for (const Button& button : leading_buttons(pad, transport)) {
        pad.button(place, button);
        place.x += bar_button + bar_gap;
    }

    const std::vector<Button> buttons = trailing_buttons(pad, transport);
    // The speed has one width for every value, so that it stays under the pointer.
    const auto width_of = [&](const Button& one) {
        return one.id == "speed" ? 120 : pad.width_of(one);
    };
    double right = width - side;
    for (const Button& button : buttons) right -= is_narrow ? 0 : width_of(button) + bar_gap;
    scene::append(list, scene::timeline(transport.timeline, look, place.x, right), {0, 0});
    if (!transport.timeline.tracks.empty())
        pad.stepper({width - side - 120, bar_row, 120, bar_button - 2}, "axis", pad.say("Zoom"),
                    pad.say("Zoom"));
    if (const std::string words = clock_words(pad, transport); !words.empty()) {
        const Rect below_time{place.x + 4, first_row - 16, 80, 15};
        pad.sketch.begin(EntityKind::mark, "mark:pace", below_time, words, {});
        pad.sketch.text(below_time, words, pad.quiet(13));
        pad.sketch.end();
    }
    if (is_narrow) {
        pad.button_row({side, first_row + 2, width - 2 * side, bar_button + 2}, buttons);
        return list;
    }
    for (const Button& button : buttons) {
        pad.button({right + bar_gap, place.y, width_of(button), bar_button}, button);
        right += width_of(button) + bar_gap;
    }
    return list;
}

}  // namespace brokerscope::sim::stage
