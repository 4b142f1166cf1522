#pragma once
// What the strip above a lesson shows.

#include "sim/lessons/play/progress.h"
#include "sim/picture/stage/chapter_strip.h"

namespace brokerscope::sim::ui {

/// Those of the story that has this lesson; empty if none does.
std::vector<stage::Chapter> chapters_around(std::string_view id, const lesson::Library& library,
                                            const lesson::Progress& progress,
                                            std::string_view language);

/// A chapter is told by its cards and its text. Only a challenge needs a choice of the moment.
bool has_timeline(const lesson::LessonPlayer& player);

}  // namespace brokerscope::sim::ui
