#include "gui/lesson/lesson_keys.h"

#include <array>

namespace brokerscope::gui {

namespace {

using enum LessonAct;

constexpr std::size_t states = static_cast<std::size_t>(LessonState::finished) + 1;
constexpr std::size_t keys = static_cast<std::size_t>(LessonKey::digit) + 1;

// clang-format off
constexpr std::array<std::array<LessonAct, keys>, states> table{{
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
    return table[static_cast<std::size_t>(state)][static_cast<std::size_t>(key)];
}

std::optional<LessonKey> lessonKeyOf(const QKeyEvent& event) {
    if ((event.modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier) return std::nullopt;
    switch (event.key()) {
        case Qt::Key_Return:
        case Qt::Key_Enter: return LessonKey::enter;
        case Qt::Key_Space: return LessonKey::space;
        case Qt::Key_PageDown: return LessonKey::next;
        case Qt::Key_PageUp: return LessonKey::previous;
        case Qt::Key_Up: return LessonKey::up;
        case Qt::Key_Down: return LessonKey::down;
        case Qt::Key_Minus: return LessonKey::digit;
        default: break;
    }
    if (event.key() >= Qt::Key_0 && event.key() <= Qt::Key_9) return LessonKey::digit;
    return std::nullopt;
}

}  // namespace brokerscope::gui
