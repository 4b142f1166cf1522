#include "sim/picture/scene/drawing/draw_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>

namespace brokerscope::sim::scene {

namespace {

std::string tenths(double value) {
    const double rounded = std::round(value * 10) / 10;
    return fmt::format("{:.1f}", rounded == 0 ? 0.0 : rounded);
}

std::string text_of(const Rect& rect) {
    return fmt::format("{} {} {} {}", tenths(rect.x), tenths(rect.y), tenths(rect.width),
                       tenths(rect.height));
}

std::string text_of(Colour colour) {
    if (colour.alpha == 0) return "none";
    return fmt::format("{:02x}{:02x}{:02x}{:02x}", colour.red, colour.green, colour.blue,
                       colour.alpha);
}

constexpr std::string_view item_names[] = {"box", "ellipse", "polyline", "polygon", "text"};
constexpr std::string_view dash_names[] = {"solid", "dashed", "dotted"};
constexpr std::string_view hatch_names[] = {"none", "diagonal", "crossed", "dots"};
constexpr std::string_view align_names[] = {"left", "centre", "right"};

void print(std::string& out, const Item& item, const DrawList& list) {
    out += item_names[static_cast<std::size_t>(item.kind)];
    if (item.points.empty()) out += fmt::format(" [{}]", text_of(item.rect));
    for (const Point& point : item.points)
        out += fmt::format(" {},{}", tenths(point.x), tenths(point.y));
    if (item.radius > 0) out += fmt::format(" radius {}", tenths(item.radius));
    if (item.kind == Item::Kind::text) {
        out += fmt::format(" \"{}\" {}{}{}{} {} {}", item.text, tenths(item.style.size),
                           item.style.bold ? " bold" : "", item.style.strike ? " strike" : "",
                           item.style.face == Face::mono ? " mono" : "",
                           align_names[static_cast<std::size_t>(item.style.align)],
                           text_of(item.style.colour));
    } else {
        out += fmt::format(" fill {}", text_of(item.fill.colour));
        if (item.fill.hatch != Hatch::none)
            out += fmt::format(" {} {}", hatch_names[static_cast<std::size_t>(item.fill.hatch)],
                               text_of(item.fill.hatch_colour));
        out += fmt::format(" pen {}", text_of(item.pen.colour));
        if (item.pen.colour.alpha > 0)
            out += fmt::format(" {} {}", tenths(item.pen.width),
                               dash_names[static_cast<std::size_t>(item.pen.dash)]);
    }
    if (item.entity >= 0)
        out += fmt::format(" <{}>", list.entities[static_cast<std::size_t>(item.entity)].id);
    out += '\n';
}

}  // namespace

std::string_view name_of(EntityKind kind) {
    constexpr std::string_view names[] = {"node",    "link",   "message", "partition",
                                          "replica", "record", "mark",    "effect",
                                          "event",   "time",   "button",  "group"};
    return names[static_cast<std::size_t>(kind)];
}

const Entity* DrawList::hit(Point point) const {
    const auto found = std::find_if(entities.rbegin(), entities.rend(), [&](const Entity& entity) {
        return entity.bounds.contains(point);
    });
    return found == entities.rend() ? nullptr : &*found;
}

const Entity* DrawList::find(std::string_view id) const {
    const auto found = std::ranges::find(entities, id, &Entity::id);
    return found == entities.end() ? nullptr : &*found;
}

std::string to_text(const DrawList& list) {
    std::string out = fmt::format("{} x {} on {}\n", tenths(list.size.width),
                                  tenths(list.size.height), text_of(list.ground));
    for (const Item& item : list.items) print(out, item, list);
    for (const Entity& entity : list.entities)
        out += fmt::format("entity {} [{}] {}: {}\n", entity.id, text_of(entity.bounds),
                           entity.name, entity.description);
    return out;
}

}  // namespace brokerscope::sim::scene
