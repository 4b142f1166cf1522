#pragma once
// The two pictures of a comparison as one, each under its title.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/theme.h"

#include <string_view>

namespace brokerscope::sim::scene {

/// The result has no entities, because both sides use the same ids.
DrawList side_by_side(const DrawList& left, std::string_view left_title, const DrawList& right,
                      std::string_view right_title, const Theme& theme);

/// Adds `part` and its entities to `whole`, with its top left corner at `at`.
void append(DrawList& whole, DrawList part, Point at);

}  // namespace brokerscope::sim::scene
