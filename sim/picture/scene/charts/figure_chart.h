#pragma once
// One figure of several runs as bars from zero, in the order in which they are given: what is a
// thousand times as much is a thousand times as long, and what is next to nothing a mere line.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::sim::scene {

struct FigureBar {
    std::string name;   ///< of the run
    std::string value;  ///< with its unit
    std::int64_t amount = 0;
    std::size_t series = 0;  ///< bars of one measure have one color
    bool is_new = false;     ///< the one that the lesson speaks of
    bool is_open = false;    ///< its value is asked for: a dashed outline
    friend bool operator==(const FigureBar&, const FigureBar&) = default;
};

struct FigureChart {
    std::string title;  ///< what is measured
    std::vector<FigureBar> bars;
    friend bool operator==(const FigureChart&, const FigureChart&) = default;
};

DrawList figure_chart(const FigureChart& chart, const Look& look);

}  // namespace brokerscope::sim::scene
