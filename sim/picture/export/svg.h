#pragma once
// A picture as an SVG file. Text stays text, hatches are patterns, and a run of items of one entity
// is a group with its name and state as title, so that a reader and a screen reader find it.
//
// Written from the draw list, not by a painter's device, so that it does not depend on a font that
// is installed and equal lists give equal bytes.

#include "sim/picture/scene/drawing/draw_list.h"

#include <string>
#include <string_view>

namespace brokerscope::sim {

struct SvgOptions {
    std::string_view title;  ///< of the picture, for a screen reader; empty: none
    std::string_view language = "en";
    /// Its number on a web page, where IDs must be unique. 0: it is a file of its own.
    int embedded_as = 0;
};

/// `#0072b2`, without its opacity.
std::string svg_colour(scene::Colour colour);

std::string to_svg(const scene::DrawList& list, const SvgOptions& options = {});

}  // namespace brokerscope::sim
