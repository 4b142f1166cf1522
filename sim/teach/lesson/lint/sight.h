#pragma once
// Does the picture answer what the lesson asks? What a step is about has to be on the screen,
// whole, when the question is put and when its outcome is told, on every screen that a class may
// have.

#include "sim/teach/lesson/play/subject.h"
#include "sim/tell/scene/draw_list.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// A window with a lesson in it, and what of it the pictures have. A test of the window measures
/// it.
struct Display {
    std::string_view name;  ///< `1280x800`
    std::string_view theme;
    scene::Size stage;  ///< alone
    scene::Size above;  ///< with the logs below it; height 0: there is no room for both
    scene::Size half;   ///< one of two stages that are compared
};
std::span<const Display> displays();

/// Is the answer a place in a log, and not how many records there are? Then there have to be
/// offsets in the picture.
bool asks_for_offset(const Question& question);

/// What of the subject is not in the picture of the stage, or not whole: a line each.
///   a node        itself; of a member what it reads; what its work has done, also what others did
///                 again
///   a partition   each replica with the last record that it has, and both copies of what is twice
///                 in its log
///   a record      wherever it lies
std::vector<std::string> missing_from(const scene::DrawList& picture, const Subject& subject,
                                      const Cursor& cursor);

/// The same for every question of a lesson and its outcome, on every display, in both languages:
/// `step 4, told, 1280x800, en: …`.
struct Unseen {
    std::size_t step = 0;
    std::string what;
};
std::vector<Unseen> unseen_in(const PreparedLesson& prepared);

}  // namespace brokerscope::sim::lesson
