#pragma once
// What a key means in a lesson: a table of what the lesson waits for and what was pressed, the same
// in both layouts. No key leaves a lesson, begins another one unasked, or answers by accident.
//
// A presenter's remote has PgDn, PgUp, `.` and Escape. PgDn alone leads from the first sentence to
// the last: at a question it shows the outcome, since the class has answered by hands.

#include "sim/lessons/play/player.h"

#include <cstdint>

namespace brokerscope::sim::ui {

enum class LessonState : std::uint8_t {
    preparing,
    choice,   ///< one answer is asked for
    several,  ///< some answers
    number,   ///< to be typed
    point,    ///< a thing of the picture
    going,    ///< the world is on its way to where the lesson goes on
    halted,   ///< on its way, and stopped by a person
    told,     ///< something stands there to be read
    trying,   ///< a challenge: the person acts
    judging,  ///< what the person did plays to its end, where it is judged
    away,     ///< the person looks at a world of their own; the lesson waits
    finished,
};

enum class LessonKey : std::uint8_t { enter, space, next, previous, up, down, digit };

enum class LessonAct : std::uint8_t {
    none,
    on,           ///< to what comes next; while the world is on its way: be there at once
    give,         ///< the answer that was typed, ticked or walked to; without one nothing
    reveal,       ///< the outcome, with the answer if there is one
    solve,        ///< the lesson's own solution of a challenge; then what comes next
    back,         ///< to the stop before
    halt_or_go,   ///< the world stops where it is, or goes on
    answer_up,    ///< to the answer above
    answer_down,  ///< to the answer below
    answer,       ///< the one with this number
    type,         ///< the digit goes to the box of the number
    next_lesson,
};

LessonAct meaning(LessonState state, LessonKey key);

/// `is_playing`: the run on the stage does.
LessonState state_of(const lesson::LessonPlayer& player, bool is_playing);

}  // namespace brokerscope::sim::ui
