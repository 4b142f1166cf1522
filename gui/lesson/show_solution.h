#pragma once
// Puts the run of a challenge's solution on the stage, ready to be played.

#include "gui/engine/workspace.h"
#include "sim/teach/lesson/play/player.h"

namespace brokerscope::gui {

/// Adds the run as a branch at the moment where the challenge opens, wherever the student has moved
/// since, and has the player judge it without crediting the student. Pre: the step is a challenge.
void branchToSolution(Workspace& workspace, sim::lesson::LessonPlayer& player,
                      const RecordingPtr& solution);

}  // namespace brokerscope::gui
