#include "sim/screen/sandbox/screen/frame.h"

#include "sim/picture/scene/side_by_side.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

/// The layout needs this much. A smaller window shows it scaled down, and a much larger one up.
constexpr scene::Size size_least{1140, 540};
constexpr scene::Size size_most{1480, 780};
constexpr double upright_width_least = 430;

double width_of(const Marks& pad, const Choice& choice) {
    return std::max(40.0, scene::text_width(choice.text, pad.bold(15)) + 20);
}

constexpr double stepper_width = 2 * control_height + 38;

double width_of(const Marks& pad, const Setting& setting) {
    double width = setting.choices.empty() ? stepper_width : 0;
    for (const Choice& choice : setting.choices) width += width_of(pad, choice);
    return std::max(width, scene::text_width(setting.name, pad.quiet()) + 1);
}

void draw_setting(Marks& pad, Point at, const Setting& setting) {
    pad.sketch.text({at.x, at.y, width_of(pad, setting), 20}, setting.name, pad.quiet());
    Rect rect{at.x, at.y + 21, stepper_width, control_height};
    if (setting.choices.empty())
        return pad.stepper(rect, setting.id, setting.name, fmt::to_string(setting.value));
    rect.width = 0;
    for (const Choice& choice : setting.choices) rect.width += width_of(pad, choice);
    pad.sketch.box(rect, 8, {pad.theme.track});
    for (int place = 0; const Choice& choice : setting.choices) {
        rect.width = width_of(pad, choice);
        pad.button(rect,
                   {.id = setting.id + ":" + choice.value,
                    .text = choice.text,
                    .look = place++ == setting.value ? Button::Look::chosen : Button::Look::flat,
                    .name = setting.name + ": " + choice.text});
        rect.x += rect.width;
    }
}

}  // namespace

Layout::Layout(scene::Size window, int settings_rows, bool is_presenting) {
    const auto fit = [&](scene::Size into) {
        return std::min(window.width / into.width, window.height / into.height);
    };
    const scene::Size least{size_least.width,
                            size_least.height + (settings_rows - 1) * settings_row_height};
    factor = std::max(fit(least), 0.1);
    if (!is_presenting) factor = std::min(factor, std::max(fit(size_most), 1.0));
    size = {std::max(window.width / factor, least.width),
            std::max(window.height / factor, least.height)};
    const double settings_height = settings_rows * settings_row_height + 8;
    const double bar = stage::transport_height(size.width);
    settings = {0, size.height - settings_height, size.width, settings_height};
    transport = {0, settings.y - bar, size.width, bar};
    callout = {margin, transport.y - 56, size.width - 2 * margin, 50};
    explanation = {0, callout.y + bar, size.width, size.height - callout.y - bar};
}

double upright_factor(double width) { return std::clamp(width / upright_width_least, 0.1, 1.0); }

double draw_transport(Marks& pad, Rect area, const stage::Transport& transport) {
    const scene::Size size{pad.list.size.width, stage::transport_height(pad.list.size.width)};
    scene::append(pad.list, stage::draw(transport, {pad.theme, pad.language, size}), {0, area.y});
    return area.y + size.height + 6;
}

void draw_panel(Marks& pad, Rect area) {
    pad.sketch.box(area, 0, {pad.theme.panel});
    pad.sketch.line({area.x, area.y}, {area.right(), area.y}, {pad.theme.hairline, 1});
}

void draw_settings_row(Marks& pad, Rect area, const std::vector<Setting>& settings) {
    double spare = area.width;
    double gaps = 0;
    for (const Setting& setting : settings) {
        spare -= width_of(pad, setting);
        gaps += setting.begins_section ? 2 : 1;
    }
    const double gap = std::min(spare / gaps, 32.0);
    for (double x = area.x; const Setting& setting : settings) {
        if (setting.begins_section) {
            pad.sketch.line({x, area.y + 4}, {x, area.bottom() - 8}, {pad.theme.hairline, 1});
            x += gap;
        }
        draw_setting(pad, {x, area.y}, setting);
        x += width_of(pad, setting) + gap;
    }
}

double wrap_settings(Marks& pad, Rect area, const std::vector<Setting>& settings) {
    constexpr double row_height = settings_row_height + 4;
    Point at{area.x, area.y};
    for (const Setting& setting : settings) {
        if (at.x + width_of(pad, setting) > area.right()) at = {area.x, at.y + row_height};
        draw_setting(pad, at, setting);
        at.x += width_of(pad, setting) + 14;
    }
    return at.y + row_height;
}

Layout Layout::of_slide(scene::Size window) {
    Layout at(window, 0, true);
    at.callout.y = at.transport.y = at.size.height - at.transport.height;
    return at;
}

}  // namespace brokerscope::sim::sandbox
