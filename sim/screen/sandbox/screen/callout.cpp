#include "sim/screen/sandbox/screen/callout.h"

#include "sim/picture/scene/drawing/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

Button close_button(const Marks& pad) {
    return {
        .id = "dismiss", .icon = Icon::close, .look = Button::Look::flat, .name = pad.say("Close")};
}

void draw_callout(Pad& pad, Rect area) {
    std::optional<Callout> callout = callout_of(pad);
    if (callout)
        callout->buttons.push_back(close_button(pad));
    else
        callout = blockage_callout(pad);
    if (callout)
        draw_callout(pad, area, *callout);
    else if (pad.has_bars)
        pad.sketch.text(area,
                        pad.say("A bar is as long as its log. Dark: leader. Light: in the ISR. "
                                "Gray: out of the ISR or down. Click a row to see its records."),
                        pad.quiet(14, Align::centre));
}

void draw_callout(Marks& pad, Rect area, const Callout& callout) {
    double buttons = 0;
    for (const Button& button : callout.buttons) buttons += pad.width_of(button) + 6;
    const double text = std::min(std::max(scene::text_width(callout.headline, pad.bold(16)),
                                          scene::text_width(callout.detail, pad.plain(15))) +
                                     20,
                                 area.width - buttons - 18);
    const double width = 18 + text + buttons;
    const Rect rect{area.centre().x - width / 2, area.y, width, area.height};
    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", rect, callout.headline,
                     callout.detail);
    pad.sketch.box(rect, 10, {pad.theme.attention_tint}, {pad.theme.attention, 2.5});
    pad.sketch.text({rect.x + 18, rect.y + 3, text, 22}, callout.headline, pad.bold(16));
    pad.sketch.text({rect.x + 18, rect.y + 24, text, 22}, callout.detail, pad.plain(15));
    pad.sketch.end();
    double x = rect.x + 18 + text;
    for (const Button& button : callout.buttons) {
        pad.button({x, rect.centre().y - 17, pad.width_of(button), 34}, button);
        x += pad.width_of(button) + 6;
    }
}

void draw_explanation(Marks& pad, Rect area, const Callout& callout) {
    draw_panel(pad, area);
    constexpr double buttons = 400;
    const Rect text{area.x + margin, area.y + 10, area.width - 2 * margin - buttons - 20, 24};
    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", area, callout.headline,
                     callout.detail);
    pad.sketch.text({text.x, text.y, area.width - 2 * margin - 50, text.height}, callout.headline,
                    pad.bold(18));
    const bool is_long = scene::wrap(callout.detail, pad.plain(18), text.width).size() > 3;
    const scene::TextStyle style = pad.plain(is_long ? 14 : 18);
    Rect line{text.x, text.bottom() + 4, text.width, is_long ? 17.0 : 25.0};
    for (const std::string& words : scene::wrap(callout.detail, style, text.width, 5)) {
        pad.sketch.text(line, words, style);
        line.y += line.height;
    }
    pad.sketch.end();
    const double right = area.right() - margin;
    if (!callout.buttons.empty())
        pad.button_row({right - buttons, area.bottom() - 48, buttons, 36}, callout.buttons);
    pad.button({right - 36, area.y + 8, 36, 34}, close_button(pad));
}

double stack_callout(Marks& pad, Rect area, const Callout& callout) {
    Rect text{area.x + 12, area.y + 10, area.width - 24, 0};
    const auto height_of = [&](const std::string& words, const scene::TextStyle& style) {
        return static_cast<double>(scene::wrap(words, style, text.width).size()) * (style.size + 5);
    };
    area.height = height_of(callout.headline, pad.bold(16)) +
                  height_of(callout.detail, pad.plain(15)) + (callout.buttons.empty() ? 20 : 68);
    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", area, callout.headline,
                     callout.detail);
    pad.sketch.box(area, 10, {pad.theme.attention_tint}, {pad.theme.attention, 2.5});
    text.y = pad.paragraph(text, callout.headline, pad.bold(16));
    text.y = pad.paragraph(text, callout.detail, pad.plain(15));
    pad.sketch.end();
    pad.button_row({text.x, text.y + 8, text.width, 40}, callout.buttons);
    return area.bottom() + 10;
}

}  // namespace brokerscope::sim::sandbox
