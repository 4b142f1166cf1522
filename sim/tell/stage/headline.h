#pragma once
// The line above a recording's board: the faults, the layers and the counts of records.

#include "sim/judge/view/harm.h"
#include "sim/tell/stage/pad.h"

namespace brokerscope::sim::stage {

inline constexpr double headline_height = 38;

std::vector<Tool> tools_of(const Options& options);
/// Returns where its buttons end.
double draw_headline_buttons(Pad& pad, Rect line, const Options& options);
/// From the right edge of `line`. Where it is narrow, the zeros go first.
void draw_score(Pad& pad, Rect line, const HarmCounts& harm, bool has_buttons);

}  // namespace brokerscope::sim::stage
