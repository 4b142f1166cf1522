#include "sim/picture/scene/charts/figure_chart.h"

#include <gtest/gtest.h>

#include <vector>

namespace brokerscope::sim::scene {
namespace {

const FigureChart chart{.title = "records written a second",
                        .bars = {{"A log on a hard disk", "488 000/s", 488'000},
                                 {"A database in memory", "32 600/s", 32'600},
                                 {"A database on a hard disk", "16/s", 16}}};

std::vector<double> lengths(const DrawList& picture) {
    std::vector<double> all;
    for (const Item& item : picture.items)
        if (item.kind == Item::Kind::box) all.push_back(item.rect.width);
    return all;
}

TEST(FigureChart, a_bar_is_as_long_as_its_amount_and_never_gone) {
    const DrawList picture = figure_chart(
        chart,
        {.theme = light_theme(), .size = {1280, 500}, .selected = {}, .focus = {}, .lit = {}});
    const std::vector<double> bars = lengths(picture);
    ASSERT_EQ(bars.size(), 3u);
    EXPECT_NEAR(bars[1] / bars[0], 32.6 / 488, 0.001);
    EXPECT_GE(bars[2], 1);
}

TEST(FigureChart, nothing_is_cut_at_any_size) {
    for (const Size size : {Size{1024, 278}, Size{1280, 500}, Size{1920, 740}}) {
        const DrawList picture = figure_chart(
            chart, {.theme = light_theme(), .size = size, .selected = {}, .focus = {}, .lit = {}});
        for (const Item& item : picture.items) {
            EXPECT_FALSE(item.text.ends_with("…")) << item.text;
            EXPECT_LE(item.rect.bottom(), size.height + 0.5) << size.height;
            EXPECT_GE(item.rect.height, 1) << size.height;
        }
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
