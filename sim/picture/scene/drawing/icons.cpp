#include "sim/picture/scene/drawing/icons.h"

#include <algorithm>

namespace brokerscope::sim::scene {

namespace {

using Stroke = std::vector<Point>;

/// In a square from -10 to 10.
std::vector<Stroke> strokes_of(Icon icon) {
    // clang-format off
    switch (icon) {
        case Icon::crash:
            return {{{0, -10}, {2.5, -4.5}, {8, -6.5}, {5.5, -1}, {10, 2.5}, {4, 3.5}, {4.5, 9.5},
                     {0, 5.5}, {-4.5, 9.5}, {-4, 3.5}, {-10, 2.5}, {-5.5, -1}, {-8, -6.5},
                     {-2.5, -4.5}, {0, -10}}};
        case Icon::power:
            return {{{2, -10}, {-7, 2}, {-1, 2}, {-2, 10}, {7, -2}, {1, -2}, {2, -10}}};
        case Icon::isolate:
            return {{{-10, 0}, {-5, 0}}, {{-5, -4}, {-5, 4}}, {{2, -8}, {-2, 8}}, {{5, -4}, {5, 4}},
                    {{5, 0}, {10, 0}}};
        case Icon::pause:
            return {{{-5, -7}, {-3, -7}, {-3, 7}, {-5, 7}, {-5, -7}},
                    {{3, -7}, {5, -7}, {5, 7}, {3, 7}, {3, -7}}};
        case Icon::restart:
            return {{{-7, -4}, {-4, -7}, {0, -8}, {4, -7}, {7, -4}, {8, 0}, {7, 4}, {4, 7}, {0, 8},
                     {-4, 7}, {-7, 4}},
                    {{-8, -9}, {-8, -3}, {-2, -3}}};
        case Icon::drop_request:
            return {{{-10, -5}, {-1, -5}, {3, -4}, {5, -1}}, {{2, 3}, {9, 10}}, {{2, 10}, {9, 3}}};
        case Icon::drop_response:
            return {{{10, -5}, {1, -5}, {-3, -4}, {-5, -1}}, {{-2, 3}, {-9, 10}},
                    {{-2, 10}, {-9, 3}}};
        case Icon::plus: return {{{-7, 0}, {7, 0}}, {{0, -7}, {0, 7}}};
        case Icon::minus: return {{{-7, 0}, {7, 0}}};
        case Icon::close: return {{{-6, -6}, {6, 6}}, {{-6, 6}, {6, -6}}};
        case Icon::tick: return {{{-7, 0}, {-2, 5}, {7, -6}}};
        case Icon::broker:
            return {{{-9, -9}, {9, -9}, {9, -1.5}, {-9, -1.5}, {-9, -9}}, {{-5, -5.2}, {-4, -5.2}},
                    {{-9, 1.5}, {9, 1.5}, {9, 9}, {-9, 9}, {-9, 1.5}}, {{-5, 5.2}, {-4, 5.2}}};
        case Icon::producer:
            return {{{9, -9}, {-9, -2}, {-1.5, 1.5}, {2, 9}, {9, -9}, {-1.5, 1.5}}};
        case Icon::consumer:
            return {{{0, -9}, {0, 3}}, {{-4.5, -1}, {0, 3.5}, {4.5, -1}},
                    {{-9, 2}, {-9, 9}, {9, 9}, {9, 2}}};
        case Icon::play: return {{{-5, -8}, {9, 0}, {-5, 8}}};
        case Icon::step_back: return {{{7, -7}, {-3, 0}, {7, 7}, {7, -7}}, {{-7, -7}, {-7, 7}}};
        case Icon::step_forward: return {{{-7, -7}, {3, 0}, {-7, 7}, {-7, -7}}, {{7, -7}, {7, 7}}};
        case Icon::none: break;
    }
    // clang-format on
    return {};
}

}  // namespace

void draw_icon(Sketch& sketch, Icon icon, Point centre, double size, Colour colour) {
    for (Stroke& stroke : strokes_of(icon)) {
        for (Point& point : stroke)
            point = {centre.x + point.x * size / 20, centre.y + point.y * size / 20};
        if (icon == Icon::play)
            sketch.polygon(std::move(stroke), {colour});
        else
            sketch.polyline(std::move(stroke), {colour, std::max(1.6, size / 13)});
    }
}

}  // namespace brokerscope::sim::scene
