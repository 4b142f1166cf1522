#include "sim/picture/scene/cards.h"

#include "sim/picture/scene/drawing/text_metrics.h"

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::scene {

CardStyle leader_card(const Theme& theme) { return {theme.leader, {}, theme.on_dark}; }
CardStyle follower_card(const Theme& theme) {
    return {theme.follower, {theme.in_sync, 1.2}, theme.on_light};
}
CardStyle idle_card(const Theme& theme) { return {theme.frame, {theme.link, 1.2}, theme.quiet}; }
CardStyle member_card(const Theme& theme, std::size_t member) {
    const Colour fill = theme.members[member % theme.members.size()];
    return {fill, {blend(faded(theme.on_light, 0.3), fill), 1.2}, theme.on_light};
}
CardStyle ghost_card(const Theme& theme) {
    return {theme.panel, {theme.harm, 1.8, Dash::dashed}, theme.violation};
}

Colour series_color(std::size_t number) {
    constexpr Colour colors[] = {{0, 158, 115},  {204, 121, 167}, {230, 180, 0},
                                 {102, 70, 160}, {40, 40, 40},    {150, 150, 150}};
    return colors[number % std::size(colors)];
}

void draw_card(Sketch& sketch, Rect rect, std::string_view label, const CardStyle& style) {
    const double cut = std::min(rect.width, rect.height) * 0.28;
    const double bevel = std::min(1.5, cut / 3);
    sketch.polygon({{rect.x + bevel, rect.y},
                    {rect.right() - cut, rect.y},
                    {rect.right(), rect.y + cut},
                    {rect.right(), rect.bottom() - bevel},
                    {rect.right() - bevel, rect.bottom()},
                    {rect.x + bevel, rect.bottom()},
                    {rect.x, rect.bottom() - bevel},
                    {rect.x, rect.y + bevel}},
                   {style.fill}, style.edge);
    TextStyle text{.size = std::round(rect.height * 0.45),
                   .bold = true,
                   .align = Align::centre,
                   .colour = style.ink};
    constexpr double smallest = 10;
    while (text.size > smallest && text_width(label, text) > rect.width - 3) text.size -= 1;
    if (text.size >= smallest) sketch.text(rect, label, text);
}

void draw_harm_sign(Sketch& sketch, Point centre, double radius, HarmSign sign,
                    const Theme& theme) {
    sketch.circle(centre, radius, {theme.harm}, {theme.panel, 1.2});
    const Pen pen{theme.panel, radius * 0.22};
    const auto at = [&](double x, double y) {
        return Point{centre.x + x * radius, centre.y + y * radius};
    };
    switch (sign) {
        case HarmSign::lost:
            sketch.line(at(-0.35, -0.35), at(0.35, 0.35), pen);
            return sketch.line(at(-0.35, 0.35), at(0.35, -0.35), pen);
        case HarmSign::duplicate:
            // An equals sign, because a digit would be read as the number of copies.
            sketch.line(at(-0.42, -0.22), at(0.42, -0.22), pen);
            return sketch.line(at(-0.42, 0.22), at(0.42, 0.22), pen);
        case HarmSign::out_of_order:
            sketch.line(at(0.45, 0), at(-0.45, 0), pen);
            return sketch.polyline({at(-0.1, -0.35), at(-0.45, 0), at(-0.1, 0.35)}, pen);
        case HarmSign::other:
            sketch.line(at(0, -0.5), at(0, 0.1), pen);
            return sketch.circle(at(0, 0.45), radius * 0.13, {theme.panel}, {});
    }
}

void draw_tie(Sketch& sketch, Point from, Point to, double height, const Theme& theme) {
    constexpr int steps = 12;
    std::vector<Point> points;
    points.reserve(steps + 1);
    for (int i = 0; i <= steps; ++i) {
        const double part = static_cast<double>(i) / steps;
        points.push_back({from.x + (to.x - from.x) * part,
                          from.y + (to.y - from.y) * part - 4 * height * part * (1 - part)});
    }
    sketch.polyline(std::move(points), {theme.harm, 2});
}

void draw_crown(Sketch& sketch, Rect rect, Colour colour) {
    const auto at = [&](double x, double y) {
        return Point{rect.x + x * rect.width, rect.y + y * rect.height};
    };
    sketch.polygon({at(0.08, 1), at(0, 0.12), at(0.28, 0.48), at(0.5, 0), at(0.72, 0.48),
                    at(1, 0.12), at(0.92, 1)},
                   {colour});
}

void draw_attention(Sketch& sketch, Rect around, const Theme& theme) {
    sketch.box(around.inset(-4), 7, {theme.attention}, {theme.ink, 1.2});
}

DrawList scaled(DrawList list, double factor) {
    if (factor == 1) return list;
    const auto scale = [factor](Rect& rect) {
        rect = {rect.x * factor, rect.y * factor, rect.width * factor, rect.height * factor};
    };
    list.size = {list.size.width * factor, list.size.height * factor};
    for (Item& item : list.items) {
        scale(item.rect);
        for (Point& point : item.points) point = {point.x * factor, point.y * factor};
        item.radius *= factor;
        item.pen.width *= factor;
        // Whole pixels paint faster, and rounding down keeps the text inside its place.
        item.style.size = std::max(std::floor(item.style.size * factor), 1.0);
    }
    for (Entity& entity : list.entities) scale(entity.bounds);
    for (Sprite& sprite : list.sprites) scale(sprite.rect);
    return list;
}

}  // namespace brokerscope::sim::scene
