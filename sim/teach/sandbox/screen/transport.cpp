// Play, rewind and undo, and the timeline with its faults and harm. See pad.h.

#include "sim/teach/sandbox/screen/pad.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::sandbox {

namespace {

Icon icon_of(const Firing& firing) {
    if (firing.action == "crash") return Icon::crash;
    if (firing.action == "power-loss") return Icon::power;
    if (firing.action == "pause") return Icon::pause;
    if (firing.action == "shutdown") return Icon::restart;
    return firing.action == "lose" ? Icon::drop_response : Icon::isolate;
}

class Timeline {
public:
    Timeline(Pad& pad, Rect area) : pad_(pad), area_(area), end_(timeline_end(pad.sandbox)) {}

    void draw() {
        const scene::Theme& theme = pad_.theme;
        const core::Instant now = pad_.sandbox.now();
        const core::Instant live = pad_.sandbox.live();
        pad_.sketch.begin(scene::EntityKind::time, "time", area_, pad_.say("Timeline", "时间线"),
                          clock_text(now));
        pad_.sketch.line(at(live), at(end_), {theme.edge, 2.5, scene::Dash::dotted});
        pad_.sketch.line(at(now), at(live), {theme.hairline, 4});
        pad_.sketch.line(at({}), at(now), {theme.edge, 4});
        pad_.sketch.end();
        const std::string time = clock_text(now);
        label(now, now == live ? pad_.say("Live, {}", "实时，{}", time) : time,
              pad_.bold(14, Align::centre), below_);
        label({}, clock_text({}), pad_.quiet(14, Align::centre), below_);
        draw_harm();
        draw_faults();
        pad_.sketch.circle(at(now), 7, {theme.panel}, {theme.ink, 3});
    }

private:
    Point at(core::Instant time) const {
        return {area_.x + area_.width * static_cast<double>(time.ns) / static_cast<double>(end_.ns),
                area_.centre().y};
    }

    /// A label is left out where an earlier one has taken its place.
    void label(core::Instant time, const std::string& text, const scene::TextStyle& style,
               std::vector<Rect>& row) {
        const double width = std::min(scene::text_width(text, style) + 8, area_.width);
        const Rect rect{std::clamp(at(time).x - width / 2, area_.x - 6, area_.right() + 6 - width),
                        area_.centre().y + (&row == &below_ ? 8 : -26), width, 18};
        if (std::ranges::any_of(row, [&](const Rect& other) { return other.intersects(rect); }))
            return;
        row.push_back(rect);
        pad_.sketch.text(rect, text, style);
    }

    void draw_harm() {
        double last = area_.right() + 100;
        for (const Harm& harm : pad_.run.ledger().harms() | std::views::reverse) {
            if (!harm.lasts() || last - at(harm.time).x < 14) continue;
            last = at(harm.time).x;
            scene::draw_harm_sign(pad_.sketch, at(harm.time), 9, sign_of(harm), pad_.theme);
        }
    }

    void draw_faults() {
        double last = area_.right() + 100;
        for (const Firing& firing : pad_.run.firings() | std::views::reverse) {
            if (last - at(firing.time).x < 14) continue;
            const std::string text = pad_.firing(firing);
            if (text.empty()) continue;
            last = at(firing.time).x;
            pad_.sketch.circle(at(firing.time), 11, {pad_.theme.panel});
            draw_icon(pad_.sketch, icon_of(firing), at(firing.time), 17, pad_.theme.ink);
            label(firing.time, text, pad_.quiet(14, Align::centre), above_);
        }
    }

    Pad& pad_;
    Rect area_;
    core::Instant end_;
    std::vector<Rect> above_;
    std::vector<Rect> below_;
};

Button play_button(const Pad& pad) {
    const bool is_playing = pad.state.is_playing;
    return {.id = "play",
            .icon = is_playing ? Icon::pause : Icon::play,
            .look = Button::Look::dark,
            .name = is_playing ? pad.say("Stop the clock (Space)", "停住时钟（空格）")
                               : pad.say("Play (Space)", "播放（空格）")};
}

std::vector<Button> backward_buttons(const Pad& pad) {
    return {{"rewind", pad.say("Rewind", "倒回"), Icon::restart},
            {.id = "undo", .text = pad.say("Undo", "撤销"), .is_enabled = pad.sandbox.can_undo()}};
}

std::vector<Button> other_buttons(const Pad& pad) {
    return {{"speed", pad.say("Speed {}×", "速度 {}×", speeds[pad.state.speed])},
            {"reset", pad.say("Reset", "重置")},
            {"save", pad.say("Save…", "保存…")}};
}

}  // namespace

core::Instant timeline_end(const Sandbox& sandbox) {
    core::Instant end{core::seconds(40).ns};
    while (end <= sandbox.live()) end.ns += end.ns / 2;
    return end;
}

void draw_transport(Pad& pad, Rect area) {
    pad.sketch.box(area, 0, {pad.theme.panel});
    pad.sketch.line({area.x, area.y}, {area.right(), area.y}, {pad.theme.hairline, 1});
    const double y = area.centre().y - 18;
    double left = area.x + margin;
    pad.button({left, y, 36, 36}, play_button(pad));
    left += 36 + 8;
    for (const Button& button : backward_buttons(pad)) {
        pad.button({left, y, pad.width_of(button), 36}, button);
        left += pad.width_of(button) + 8;
    }
    const std::vector<Button> buttons = other_buttons(pad);
    const auto width_of = [&](const Button& one) {
        return one.id == "speed" ? 104 : pad.width_of(one);
    };
    double right = area.right() - margin + 8;
    for (const Button& button : buttons) right -= width_of(button) + 8;
    Timeline(pad, {left + 16, area.y + 2, right - left - 40, area.height - 4}).draw();
    for (const Button& button : buttons) {
        pad.button({right, y, width_of(button), 36}, button);
        right += width_of(button) + 8;
    }
}

double stack_timeline(Pad& pad, Rect area) {
    pad.button({area.x, area.y + 6, 44, 44}, play_button(pad));
    Timeline(pad, {area.x + 64, area.y, area.width - 74, 56}).draw();
    return area.y + 60;
}

double stack_transport(Pad& pad, Rect area) {
    std::vector<Button> buttons = backward_buttons(pad);
    std::ranges::move(other_buttons(pad), std::back_inserter(buttons));
    pad.button_row({area.x, area.y, area.width, 40}, buttons);
    return area.y + 48;
}

}  // namespace brokerscope::sim::sandbox
