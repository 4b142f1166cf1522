#pragma once
// A lesson as a page: it passes the student's commands to the lesson player, and keeps the viewer
// on the run that the player wants.

#include "sim/lessons/model/lesson.h"
#include "sim/pages/catalog.h"
#include "sim/pages/page.h"

#include <memory>
#include <string>

namespace brokerscope::sim::web {

/// `place` may have a `step`, counted from 1. `text` is the lesson's file if the site lacks it.
Result<std::unique_ptr<Page>> open_lesson(const lesson::Lesson& lesson, const Json& place,
                                          const Context& context, Catalog& catalog,
                                          std::string text = {});

}  // namespace brokerscope::sim::web
