#pragma once
// The actions of a lab answer, in a form that does not depend on a release's timing.
//
// A student crashes a consumer right after its third charge. One microsecond earlier is another
// answer, so the file states every action relative to a landmark (portable_actions.h).

#include "sim/session/recording.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// The user's actions in `run`, each as an entry of `faults`.
std::vector<std::string> answer_actions(const Recording& run);

/// Converts the actions of releases 0.3.0 and 0.4.0, which stated times and message numbers, for a
/// built-in lab. `variant` is without its case. Any other action stays as it is.
std::vector<std::string> upgraded_actions(std::vector<std::string> actions, std::string_view lab,
                                          std::uint64_t variant);

/// What happened when in the built-in labs of those releases; see old_lab_timelines.cpp.
extern const std::string_view old_lab_timelines;

}  // namespace brokerscope::sim::lesson
