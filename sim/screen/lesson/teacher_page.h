#pragma once
// What only the teacher sees of a lesson: the answers, the hints, the notes, and the class's votes.

#include "sim/language/speech.h"
#include "sim/lessons/publish/page.h"
#include "sim/screen/page/page.h"

#include <map>
#include <vector>

namespace brokerscope::sim::ui {

/// For each step, the votes for each of its answers.
using Votes = std::map<std::size_t, std::vector<int>>;

/// `step` is from 0. After the last one, the page sums up the votes.
Block teacher_page(const lesson::LessonPage& lesson, std::size_t step, const Votes& votes,
                   const Speech& say);

}  // namespace brokerscope::sim::ui
