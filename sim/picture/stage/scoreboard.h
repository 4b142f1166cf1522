#pragma once
// The account of records as an equation, followed by the duplicates, reorderings and other
// findings. Each number is the button `button:score:ID`.

#include "sim/judge/view/records/program_account.h"
#include "sim/judge/view/records/scores.h"
#include "sim/picture/scene/sentences/harm_words.h"
#include "sim/picture/stage/marks.h"

#include <span>

namespace brokerscope::sim::stage {

inline constexpr double scoreboard_height = 56;

Translatable title_of(Score score);

/// It ends at the right edge of `area`, and returns where it starts. Where it is narrow, the zeros
/// go first. With `hides_zeros`, those after the equation go as soon as it is crowded. If
/// it `exceeds_picture`, it says that it counts all topics.
double draw_scoreboard(Marks& pad, Rect area, const Scores& scores,
                       std::span<const scene::OtherHarm> others = {}, bool hides_zeros = false,
                       bool exceeds_picture = false);
/// The same for the input of a program that a crash test has failed.
void draw_program_score(Marks& pad, Rect area, const ProgramAccount& account);
/// In two lines, for a phone. Returns where it ends.
double stack_scoreboard(Marks& pad, Rect area, const Scores& scores);

}  // namespace brokerscope::sim::stage
