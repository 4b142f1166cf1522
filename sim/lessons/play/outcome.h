#pragma once
// What a student is told about an answer or an attempt, as lines of text that any toolkit can show.

#include "sim/lessons/play/player.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

enum class Tone : std::uint8_t { plain, strong, good, mistake };

struct Phrase {
    Runs runs;
    Tone tone = Tone::plain;
};
/// Its phrases are separated by spaces.
using Line = std::vector<Phrase>;

/// The answer, whether it was correct, and the step's reveal or debrief. `playhead` names records.
std::vector<Line> outcome_lines(const Screen& screen, const Cursor& playhead,
                                std::string_view language);

/// What a challenge allows, and how the last attempt went. `how_to_act` is shown before the first
/// attempt, and `searching` while "It cannot be done" is being tested.
std::vector<Line> challenge_lines(const Screen& screen, std::string_view how_to_act,
                                  const std::string* searching, std::string_view language);

}  // namespace brokerscope::sim::lesson
