#pragma once
// A lesson's screen as JSON for gui/web/lesson.ts.

#include "sim/lessons/play/player.h"
#include "sim/pages/page.h"

namespace brokerscope::sim::web {

/// `playhead` is the run on the screen, which names the records that the student points at.
Json lesson_json(const lesson::Screen& screen, const lesson::Cursor& playhead,
                 const Context& context);

}  // namespace brokerscope::sim::web
