#pragma once
// How a lesson moves the playhead, and what it shows there.

#include "sim/lessons/play/player.h"
#include "sim/screen/playback/playhead.h"

#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

inline constexpr double express_pace = 8;

struct Steering {
    bool starts_over = false;  ///< the playhead has just come to one of the lesson's own runs
    bool shows_all = false;    ///< no horizon hides the future
    bool is_solution = false;  ///< the run is the challenge's own solution
};

/// Seeks or plays to `player.target()`, whose recording the playhead must be on. True: it is at
/// the stop already, so call `arrive` now. Otherwise call it when the playhead reaches its stop.
[[nodiscard]] bool steer(const LessonPlayer& player, Playhead& playhead, Steering how);
/// Whether the lesson waits for the playhead to reach a stop.
bool is_playing_to_stop(const LessonPlayer& player);
/// False: the playhead has only shown what an action does, and now plays on to the result.
bool arrive(LessonPlayer& player, Playhead& playhead, bool is_solution);

/// With the values of the place where the lesson is, wherever the student looks meanwhile.
Screen screen_of(const LessonPlayer& player, const Glossary& glossary, std::string_view language);
/// Where the second run of a comparison is, when the first is at the playhead.
Position position_beside(const LessonPlayer& player, const Playhead& playhead);
/// Above the first or the second picture of a comparison.
std::string title_of_run(const LessonPlayer& player, bool second, std::string_view language);

/// Whether a click on this entity answers a `point` question.
bool can_be_an_answer(std::string_view entity);
/// Why the challenge does not allow this action on this entity now; empty if it does.
scenario::Text refusal_of(const LessonPlayer& player, const Playhead& playhead,
                          std::string_view act, std::string_view entity);

/// How many times the ordinary speed it is.
double factor_of(Pace pace);

}  // namespace brokerscope::sim::lesson
