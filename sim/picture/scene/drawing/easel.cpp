#include "sim/picture/scene/drawing/easel.h"

#include <utility>

namespace brokerscope::sim::scene {

namespace {

std::uint8_t between(std::uint8_t from, std::uint8_t to, double part) {
    return static_cast<std::uint8_t>(from + (to - from) * part + 0.5);
}

}  // namespace

Colour mix(Colour from, Colour to, double part) {
    return {between(from.red, to.red, part), between(from.green, to.green, part),
            between(from.blue, to.blue, part), between(from.alpha, to.alpha, part)};
}

Easel::Easel(const Look& look) : say(look.language), look_(look) {
    list_.size = look.size;
    list_.ground = look.theme.ground;
}

Sketch& Easel::of(EntityIndex entity) {
    sketch_.belong(entity);
    return sketch_;
}

EntityIndex Easel::entity(EntityKind kind, std::string id, Rect bounds, std::string name,
                          std::string description) {
    return sketch_.begin(kind, std::move(id), bounds, std::move(name), std::move(description));
}

void Easel::box(Rect rect, double radius, Brush fill, Pen pen, EntityIndex entity) {
    of(entity).box(rect, radius, fill, pen);
}

void Easel::ellipse(Rect rect, Brush fill, Pen pen, EntityIndex entity) {
    of(entity).ellipse(rect, fill, pen);
}

void Easel::line(Point from, Point to, Pen pen, EntityIndex entity) {
    of(entity).line(from, to, pen);
}

void Easel::path(std::vector<Point> points, Pen pen, EntityIndex entity) {
    of(entity).polyline(std::move(points), pen);
}

void Easel::polygon(std::vector<Point> points, Brush fill, Pen pen, EntityIndex entity) {
    of(entity).polygon(std::move(points), fill, pen);
}

void Easel::text(Rect rect, std::string_view text, const TextStyle& style, EntityIndex entity) {
    of(entity).text(rect, text, style);
}

DrawList Easel::finish() && {
    constexpr double corner = 5;
    for (std::size_t i = 0; i < list_.entities.size(); ++i) {
        const Entity& one = list_.entities[i];
        const auto ring = [&](Emphasis why) {
            const auto [out, pen, outline] = ring_of(why, look_.theme, look_.theme.line);
            if (outline.colour != transparent)
                box(one.bounds.inset(-out), corner, {}, outline, static_cast<EntityIndex>(i));
            box(one.bounds.inset(-out), corner, {}, pen, static_cast<EntityIndex>(i));
        };
        if (look_.lit.contains(one.id)) ring(Emphasis::lit);
        if (look_.focus.contains(one.id)) ring(Emphasis::focus);
        if (look_.selected.contains(one.id)) ring(Emphasis::selected);
    }
    return std::move(list_);
}

}  // namespace brokerscope::sim::scene
