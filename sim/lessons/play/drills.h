#pragma once
// Questions that any run answers: what the next event makes of a log's end, of its high watermark,
// of what a group has committed. Which events are asked about is drawn; so practice has other
// numbers each time, and every number is read off the run.

#include "sim/lessons/model/prepared_lesson.h"

#include <cstdint>
#include <vector>

namespace brokerscope::sim::lesson {

struct Drill {
    Step step;
    PreparedStep prepared;
};

/// At most `most`, of different kinds first, in the order of their time.
std::vector<Drill> draw_drills(const Recording& recording, std::uint64_t seed, std::size_t most);

}  // namespace brokerscope::sim::lesson
