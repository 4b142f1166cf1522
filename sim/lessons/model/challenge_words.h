#pragma once
// How a challenge speaks of acts, goals and what was found: in words and units of people, in both
// languages. `produce.latency.max: ">= 1s"`, found 1945024449, is
// "Longest wait for an answer: 1.95 s, wanted: at least 1 s".

#include "core/base/time.h"
#include "sim/language/catalog.h"
#include "sim/lessons/model/prepared_lesson.h"

#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// Three digits and a unit: `1.95 s`, `17.9 ms`, `60 µs`.
std::string time_words(core::Duration duration);
/// A line of a goal: what was found, and what is wanted if it is something else.
std::string goal_words(const Finding& finding, std::string_view language);
/// A whole goal, before anything was tried: "Goal: a record is processed twice."
std::string goal_sentence(const std::vector<Finding>& goal, std::string_view language,
                          const Translatable& form = msg("Goal: {}."));
/// A word of an action in the scenario format: `lose` is "lose a message".
std::string act_words(std::string_view act, std::string_view language);

}  // namespace brokerscope::sim::lesson
