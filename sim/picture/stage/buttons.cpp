// The controls that are drawn into a picture. See marks.h.
#include "sim/picture/stage/marks.h"

#include <algorithm>

namespace brokerscope::sim::stage {

namespace {

constexpr double icon_size = 16;
constexpr double icon_gap = 6;

}  // namespace

double Marks::width_of(const Button& button) const {
    return scene::text_width(button.text,
                             button.look == Button::Look::dark ? bold(15) : plain(15)) +
           (button.icon != Icon::none ? icon_size + icon_gap : 0) + 22;
}

void Marks::button(Rect rect, const Button& button) {
    using Look = Button::Look;
    sketch.begin(scene::EntityKind::button, "button:" + button.id, rect,
                 button.name.empty() ? button.text : button.name,
                 !button.is_enabled            ? say("not available now")
                 : button.look == Look::chosen ? say("selected")
                                               : "");
    scene::TextStyle style = plain(15);
    if (button.look == Look::plain)
        sketch.box(rect, 8, {theme.panel}, {button.is_enabled ? theme.edge : theme.hairline, 1});
    if (button.look == Look::chosen) sketch.box(rect, 8, {theme.panel}, {theme.ink, 2});
    if (button.look == Look::dark)
        sketch.box(rect, button.text.empty() ? rect.height / 2 : 8, {theme.ink});
    if (button.look == Look::flat) style.colour = theme.quiet;
    if (button.look == Look::dark) style.colour = theme.panel;
    if (!button.is_enabled) style.colour = theme.link;
    style.bold =
        button.look == Look::dark || (button.look == Look::chosen && button.icon == Icon::none);

    const double lead =
        button.icon == Icon::none ? 0 : icon_size + (button.text.empty() ? 0 : icon_gap);
    const double width = std::min(scene::text_width(button.text, style) + lead, rect.width - 6);
    const double x = rect.centre().x - width / 2;
    draw_icon(sketch, button.icon, {x + icon_size / 2, rect.centre().y}, icon_size, style.colour);
    sketch.text({x + lead, rect.y, width - lead + 1, rect.height}, button.text, style);
    sketch.end();
}

void Marks::button_row(Rect rect, const std::vector<Button>& buttons) {
    constexpr double gap = 6;
    double spare = rect.width + gap;
    for (const Button& one : buttons) spare -= width_of(one) + gap;
    for (const Button& one : buttons) {
        rect.width = width_of(one) + spare / static_cast<double>(buttons.size());
        button(rect, one);
        rect.x += rect.width + gap;
    }
}

double Marks::paragraph(Rect area, const std::string& text, const scene::TextStyle& style) {
    area.height = style.size + 5;
    for (const std::string& line : scene::wrap(text, style, area.width)) {
        sketch.text(area, line, style);
        area.y += area.height;
    }
    return area.y;
}

void Marks::stepper(Rect rect, const std::string& id, const std::string& name,
                    const std::string& text) {
    const double side = rect.height;
    button({rect.x, rect.y, side, side},
           {.id = id + ":-", .icon = Icon::minus, .name = say("{}: fewer", name)});
    sketch.text({rect.x + side, rect.y, rect.width - 2 * side, side}, text,
                text == name ? quiet(14, Align::centre) : bold(18, Align::centre));
    button({rect.right() - side, rect.y, side, side},
           {.id = id + ":+", .icon = Icon::plus, .name = say("{}: more", name)});
}

}  // namespace brokerscope::sim::stage
