#pragma once
// One moment of a recorded run as an SVG picture of the stage.

#include "sim/lessons/model/prepared_lesson.h"
#include "sim/picture/stage/options.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

std::string stage_picture(const Recording& recording, const Stop& stop,
                          const std::vector<std::string>& focus, const stage::Options& options,
                          std::string_view language);

}  // namespace brokerscope::sim::lesson
