#pragma once
// A lesson as a row that opens it: its title, the question that it answers, how long it takes and
// how far somebody is. Nothing in it names an outcome.

#include "gui/engine/workspace.h"
#include "gui/widgets/card_button.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/play/progress.h"

#include <vector>

namespace brokerscope::gui {

/// The lessons of the course that are there, in its order.
std::vector<const sim::lesson::Lesson*> inOrder(const sim::lesson::Library& library,
                                                std::string_view track);

LessonSign::State stateOf(const sim::lesson::Lesson& lesson, const sim::lesson::Progress& progress);

/// `6 min`
QString minutesOf(const sim::lesson::Lesson& lesson, const Workspace& workspace);

/// `next`: the lesson that comes next; it stands out.
CardButton* lessonRow(const sim::lesson::Lesson& lesson, LessonSign::State state, bool next,
                      const Workspace& workspace);

}  // namespace brokerscope::gui
