#pragma once
// What is above a recording's board: the faults, the layers, the zoom and the counts of records.

#include "sim/judge/view/records/harm.h"
#include "sim/picture/stage/pad.h"

namespace brokerscope::sim::stage {

/// `width` is that of the picture.
double headline_height(const Options& options, double width);

std::vector<Tool> tools_of(const Options& options);

/// `line` is its whole place. `topics` are those that the user can zoom to.
void draw_headline(Pad& pad, Rect line, const Options& options, const HarmCounts& harm,
                   const std::vector<std::string>& topics);

}  // namespace brokerscope::sim::stage
