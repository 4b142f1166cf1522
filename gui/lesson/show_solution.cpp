#include "gui/lesson/show_solution.h"

namespace brokerscope::gui {

void branchToSolution(Workspace& workspace, sim::lesson::LessonPlayer& player,
                      const RecordingPtr& solution) {
    const sim::lesson::Target own = player.own_target();
    // The solution continues the lesson's run, not one of the student's attempts.
    for (std::size_t i = 0; i < workspace.branches().size(); ++i)
        if (workspace.branches()[i].recording == own.recording)
            workspace.goToBranch(static_cast<int>(i));
    if (Playback* playback = workspace.playback())
        playback->seek({own.begin.event, own.begin.time});
    player.choose_settings(player.challenge()->solution_sets);
    workspace.addBranch(solution, fromQt(workspace.say({"a solution", "一种解法"})), "solution");
    player.student_acted(solution, true);
}

}  // namespace brokerscope::gui
