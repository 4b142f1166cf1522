#pragma once
// Does the picture show what a step is about? Each node and record that the step refers to must be
// on the stage, whole, on every screen that a class may have.

#include "sim/lessons/play/subject.h"
#include "sim/picture/scene/drawing/draw_list.h"

#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

/// A window with a lesson in it, and the least that its stage gets. Tests of both front ends
/// measure it.
struct Display {
    std::string_view name;  ///< `1366x650`
    std::string_view theme;
    scene::Size stage;
    scene::Size half;  ///< one of two stages that are compared
};
std::span<const Display> displays();

/// Is the answer a place in a log, and not how many records there are? Then there have to be
/// offsets in the picture.
bool asks_for_offset(const Question& question);

/// What is not in the picture, or not whole: a line each.
///   a node       its card, its logs, and its side effects if there are few
///   a partition  its name, and in each log the last record and both copies of a duplicate
///   a record     a card of it, if a log has it
std::vector<std::string> missing_from(const scene::DrawList& picture, const Subject& subject,
                                      std::span<const scenario::RecordName> records,
                                      const Cursor& cursor);

/// The same for every step of a lesson, on every display, in both languages.
struct Unseen {
    std::size_t step = 0;
    std::string what;
};
std::vector<Unseen> unseen_in(const PreparedLesson& prepared);

}  // namespace brokerscope::sim::lesson
