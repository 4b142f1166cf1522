#pragma once
// Checks that every student can pass a lab, and that none passes by doing nothing.

#include "sim/lessons/challenge/lab_attempt.h"

namespace brokerscope::sim::lesson {

/// What is wrong with the first variant that is not sound; empty: all are.
std::string unsound_variant(const Lesson& lab, const OnProgress& go_on);

}  // namespace brokerscope::sim::lesson
