#include "sim/picture/scene/side_by_side.h"

#include "sim/picture/scene/drawing/sketch.h"

#include <algorithm>

namespace brokerscope::sim::scene {

DrawList side_by_side(const DrawList& left, std::string_view left_title, const DrawList& right,
                      std::string_view right_title, const Theme& theme) {
    const double head = theme.title * 2;
    DrawList both;
    both.size = {left.size.width + 1 + right.size.width,
                 head + std::max(left.size.height, right.size.height)};
    both.ground = left.ground;
    Sketch sketch(both);
    const auto add = [&](const DrawList& side, std::string_view title, double x) {
        sketch.text({x + theme.text, 0, side.size.width - 2 * theme.text, head}, title,
                    {.size = theme.title, .bold = true, .colour = theme.ink});
        append(both, side, {x, head});
    };
    add(left, left_title, 0);
    add(right, right_title, left.size.width + 1);
    both.entities.clear();
    for (Item& item : both.items) item.entity = -1;
    const double middle = left.size.width + 0.5;
    sketch.line({middle, 0}, {middle, both.size.height}, {theme.link, 1});
    return both;
}

void append(DrawList& whole, DrawList part, Point at) {
    const auto shift = [at](auto& placed) {
        placed.x += at.x;
        placed.y += at.y;
    };
    for (Item& item : part.items) {
        shift(item.rect);
        for (Point& point : item.points) shift(point);
        if (item.entity >= 0) item.entity += static_cast<EntityIndex>(whole.entities.size());
        if (item.sprite >= 0) item.sprite += static_cast<SpriteIndex>(whole.sprites.size());
        whole.items.push_back(std::move(item));
    }
    for (Sprite& sprite : part.sprites) {
        shift(sprite.rect);
        whole.sprites.push_back(std::move(sprite));
    }
    for (Entity& entity : part.entities) {
        shift(entity.bounds);
        whole.entities.push_back(std::move(entity));
    }
}

}  // namespace brokerscope::sim::scene
