#include "sim/tell/scene/side_by_side.h"

#include "sim/tell/scene/sketch.h"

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
        for (Item item : side.items) {
            item.entity = -1;
            item.rect.x += x;
            item.rect.y += head;
            for (Point& point : item.points) point = {point.x + x, point.y + head};
            both.items.push_back(std::move(item));
        }
    };
    add(left, left_title, 0);
    add(right, right_title, left.size.width + 1);
    const double middle = left.size.width + 0.5;
    sketch.line({middle, 0}, {middle, both.size.height}, {theme.link, 1});
    return both;
}

}  // namespace brokerscope::sim::scene
