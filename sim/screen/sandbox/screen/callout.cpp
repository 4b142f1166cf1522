#include "sim/screen/sandbox/screen/callout.h"

#include "sim/picture/scene/drawing/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr double step_line = 17;
constexpr double step_padding = 8;

std::vector<std::string> lines_of(const Marks& pad, const Button& step, double width) {
    return scene::wrap(step.text, pad.plain(), width - (2 * step_padding), 3);
}

/// A button whose text wraps.
void draw_step(Marks& pad, Rect rect, const Button& step) {
    const bool is_chosen = step.look == Button::Look::chosen;
    pad.sketch.begin(scene::EntityKind::button, "button:" + step.id, rect, step.text,
                     is_chosen ? pad.say("selected") : "");
    pad.sketch.box(rect, 8, {is_chosen ? pad.theme.attention_tint : pad.theme.panel},
                   {is_chosen ? pad.theme.attention : pad.theme.hairline, is_chosen ? 2.0 : 1.0});
    const std::vector<std::string> lines = lines_of(pad, step, rect.width);
    Rect line{rect.x + step_padding,
              rect.centre().y - (static_cast<double>(lines.size()) * step_line / 2),
              rect.width - (2 * step_padding), step_line};
    for (const std::string& words : lines) {
        pad.sketch.text(line, words, pad.plain());
        line.y += step_line;
    }
    pad.sketch.end();
}

}  // namespace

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
    else
        offer_course(pad, area);
}

double offer_course(Pad& pad, Rect area) {
    if (!is_untouched(pad.sandbox.script())) return area.y;
    const Button start{"next-lesson", pad.say("New to Kafka? Start here")};
    const double width = pad.width_of(start) + 16;
    pad.button({area.centre().x - (width / 2), area.y + 4, width, 38}, start);
    return area.y + 50;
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
    pad.write({rect.x + 18, rect.y + 24, text, 22}, {callout.detail}, pad.plain(15));
    pad.sketch.end();
    double x = rect.x + 18 + text;
    for (const Button& button : callout.buttons) {
        pad.button({x, rect.centre().y - 17, pad.width_of(button), 34}, button);
        x += pad.width_of(button) + 6;
    }
}

void draw_explanation(Marks& pad, Rect area, const Callout& callout) {
    draw_panel(pad, area);
    constexpr double gap = 8;
    const Rect inner{area.x + margin, area.y + 4, area.width - (2 * margin), area.height - 8};
    double x = inner.right();
    for (const Button& button : callout.buttons) x -= pad.width_of(button) + gap;
    const Rect fix{inner.x, inner.bottom() - control_height, x - inner.x, control_height};

    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", area, callout.headline,
                     callout.fix.empty() ? callout.detail : callout.detail + " " + callout.fix);
    Rect top{inner.x, inner.y, inner.width - 44, 24};
    const double taken = pad.sketch.text(top, callout.headline, pad.bold(16)) + gap;
    pad.write({top.x + taken, top.y, top.width - taken, top.height}, {callout.detail},
              pad.plain(15));
    const std::vector<std::string> lines = scene::wrap(callout.fix, pad.plain(), fix.width, 2);
    for (double y = fix.centre().y - (static_cast<double>(lines.size()) * step_line / 2);
         const std::string& words : lines) {
        pad.sketch.text({fix.x, y, fix.width, step_line}, words, pad.plain());
        y += step_line;
    }
    pad.sketch.end();

    const double width = (inner.width + gap) / PlainAnswer::steps_max;
    for (Rect step{inner.x, top.bottom() + 2, width - gap,
                   std::min(fix.y - top.bottom() - 6, 64.0)};
         const Button& one : callout.steps) {
        draw_step(pad, step, one);
        step.x += width;
    }
    for (const Button& button : callout.buttons) {
        pad.button({x + gap, fix.y, pad.width_of(button), control_height}, button);
        x += pad.width_of(button) + gap;
    }
    pad.button({inner.right() - 36, inner.y - 2, 36, 28}, close_button(pad));
}

double stack_callout(Marks& pad, Rect area, const Callout& callout) {
    Rect text{area.x + 12, area.y + 10, area.width - 24, 0};
    const auto height_of = [&](const std::string& words, const scene::TextStyle& style) {
        return static_cast<double>(scene::wrap(words, style, text.width).size()) * (style.size + 5);
    };
    constexpr double step_height = 46;
    const double steps = static_cast<double>(callout.steps.size()) * (step_height + 6);
    area.height = height_of(callout.headline, pad.bold(16)) +
                  height_of(callout.detail, pad.plain(15)) + steps +
                  (callout.fix.empty() ? 0 : height_of(callout.fix, pad.plain(15)) + 6) +
                  (callout.buttons.empty() ? 20 : 68);
    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", area, callout.headline,
                     callout.detail);
    pad.sketch.box(area, 10, {pad.theme.attention_tint}, {pad.theme.attention, 2.5});
    text.y = pad.paragraph(text, callout.headline, pad.bold(16));
    const double first_step = pad.paragraph(text, callout.detail, pad.plain(15)) + 6;
    text.y = first_step + steps - 6;
    if (!callout.fix.empty())
        text.y = pad.paragraph({text.x, text.y + 6, text.width, 0}, callout.fix, pad.plain(15));
    pad.sketch.end();
    for (Rect step{text.x, first_step, text.width, step_height};
         const Button& one : callout.steps) {
        draw_step(pad, step, one);
        step.y += step_height + 6;
    }
    pad.button_row({text.x, text.y + 8, text.width, 40}, callout.buttons);
    return area.bottom() + 10;
}

}  // namespace brokerscope::sim::sandbox
