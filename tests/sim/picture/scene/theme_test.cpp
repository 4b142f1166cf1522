// Colours that everybody can tell apart and read, whatever the eye and whatever the projector.

#include "sim/picture/scene/drawing/theme.h"
#include "sim/picture/scene/drawing/sketch.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

namespace brokerscope::sim::scene {
namespace {

using Light = std::array<double, 3>;  // red, green, blue, linear
using Eye = std::array<Light, 3>;

/// How people without one kind of cone see (Viénot, Brettel and Mollon 1999), and a grey print.
constexpr Eye protanope{{{0.11238, 0.88762, 0}, {0.11238, 0.88762, 0}, {0.00401, -0.00401, 1}}};
constexpr Eye deuteranope{{{0.29275, 0.70725, 0}, {0.29275, 0.70725, 0}, {-0.02234, 0.02234, 1}}};
constexpr Eye grey{{{0.2126, 0.7152, 0.0722}, {0.2126, 0.7152, 0.0722}, {0.2126, 0.7152, 0.0722}}};

/// L*a*b*, in which equal distances look equally far apart.
Light seen(Colour colour, const Eye& eye) {
    const auto linear = [](std::uint8_t channel) {
        const double value = channel / 255.0;
        return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    const Light in{linear(colour.red), linear(colour.green), linear(colour.blue)};
    Light out{};
    for (std::size_t i = 0; i < 3; ++i)
        for (std::size_t j = 0; j < 3; ++j) out[i] += eye[i][j] * in[j];
    for (double& each : out) each = std::clamp(each, 0.0, 1.0);
    const auto root = [](double t) { return t > 0.008856 ? std::cbrt(t) : 7.787 * t + 16 / 116.0; };
    const double x = root((0.4124 * out[0] + 0.3576 * out[1] + 0.1805 * out[2]) / 0.9505);
    const double y = root(0.2126 * out[0] + 0.7152 * out[1] + 0.0722 * out[2]);
    const double z = root((0.0193 * out[0] + 0.1192 * out[1] + 0.9505 * out[2]) / 1.089);
    return {116 * y - 16, 500 * (x - y), 200 * (y - z)};
}

double distance(Colour a, Colour b, const Eye& eye) {
    const Light one = seen(a, eye), other = seen(b, eye);
    return std::hypot(one[0] - other[0], one[1] - other[1], one[2] - other[2]);
}

const Theme* const themes[] = {&light_theme(), &dark_theme(), &projector_theme()};

TEST(Theme, states_are_told_apart_by_any_eye_and_in_a_grey_print) {
    // What a state looks like, with its second sign: of two with the same sign the fill decides.
    struct State {
        const char* name;
        Colour fill;
        const char* sign;
    };
    for (const Theme* theme : themes) {
        const State states[] = {{"leader", theme->leader, "solid"},
                                {"in sync", theme->in_sync, "solid"},
                                {"out of sync", theme->out_of_sync, "dotted edge"},
                                {"offline", theme->offline, "hatched"},
                                {"done", theme->consumer, "solid"},
                                {"done twice", theme->violation, "!"}};
        for (const State& a : states)
            for (const State& b : states) {
                if (&a >= &b || std::string(a.sign) != b.sign) continue;
                for (const Eye* eye : {&protanope, &deuteranope})
                    EXPECT_GE(distance(a.fill, b.fill, *eye), 12)
                        << theme->name << ": " << a.name << " and " << b.name;
            }
        EXPECT_GE(distance(theme->leader, theme->in_sync, grey), 12) << theme->name;
    }
}

TEST(Theme, texts_have_contrast_on_every_ground) {
    for (const Theme* theme : themes) {
        for (const Colour text : {theme->ink, theme->quiet, theme->good, theme->violation})
            for (const Colour ground : {theme->ground, theme->panel, theme->track})
                EXPECT_GE(contrast(text, ground), 4.5) << theme->name;
        for (const Colour fill : {theme->leader, theme->in_sync, theme->out_of_sync, theme->offline,
                                  theme->violation, theme->consumer})
            EXPECT_GE(contrast(ink_on(fill, *theme), fill), 4.5) << theme->name;
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
