#include "sim/screen/lesson/lesson_keys.h"

#include <array>

namespace brokerscope::sim::ui {

namespace {

constexpr std::size_t lesson_states = static_cast<std::size_t>(LessonState::finished) + 1;
constexpr std::size_t lesson_keys = static_cast<std::size_t>(LessonKey::digit) + 1;

using enum LessonAct;
// clang-format off
constexpr std::array<std::array<LessonAct, lesson_keys>, lesson_states> meanings{{
    //            Enter        Space       PgDn    PgUp  up         down         digit
    /* preparing */{none,       none,       none,   none, none,      none,        none},
    /* choice */  {give,        none,       reveal, back, answer_up, answer_down, answer},
    /* several */ {give,        none,       reveal, back, answer_up, answer_down, answer},
    /* number */  {give,        none,       reveal, back, none,      none,        type},
    /* point */   {none,        none,       reveal, back, none,      none,        none},
    /* going */   {on,          halt_or_go, on,     back, none,      none,        none},
    /* halted */  {on,          halt_or_go, on,     back, none,      none,        none},
    /* told */    {on,          on,         on,     back, none,      none,        none},
    /* trying */  {halt_or_go,  halt_or_go, solve,  back, none,      none,        none},
    /* judging */ {on,          halt_or_go, on,     back, none,      none,        none},
    /* away */    {on,          halt_or_go, on,     back, none,      none,        none},
    // Who goes on quickly is still to read the last sentence: only Enter begins another lesson.
    /* finished */{next_lesson, halt_or_go, none,   back, none,      none,        none},
}};
// clang-format on

}  // namespace

LessonAct meaning(LessonState state, LessonKey key) {
    return meanings[static_cast<std::size_t>(state)][static_cast<std::size_t>(key)];
}

LessonState state_of(const lesson::LessonPlayer& player, bool is_playing) {
    using enum LessonState;
    if (player.finished()) return finished;
    if (player.waits()) return away;
    switch (player.phase()) {
        case lesson::Phase::finished:
        case lesson::Phase::told: return told;
        case lesson::Phase::trying: return player.on_its_way() ? judging : trying;
        case lesson::Phase::going: return is_playing ? going : halted;
        case lesson::Phase::asking: break;
    }
    switch (player.lesson().steps[player.step()].question()->kind) {
        case lesson::QuestionKind::choice: break;
        case lesson::QuestionKind::several: return several;
        case lesson::QuestionKind::number: return number;
        case lesson::QuestionKind::point: return point;
    }
    return choice;
}

}  // namespace brokerscope::sim::ui
