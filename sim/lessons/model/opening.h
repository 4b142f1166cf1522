#pragma once
// Where a challenge opens: just before the moment that decides it.

#include "sim/lessons/model/prepared_lesson.h"

namespace brokerscope::sim::lesson {

/// The deciding moment is where the solution first acts; without a solution, where the scenario's
/// own first fault does. The challenge opens at the last send or poll before it, and never before
/// the first send unless the solution acts earlier. One that is solved by a setting opens at time
/// 0.
Stop opening_of(const Try& challenge, const Recording& undisturbed);

/// When the question of a comparison is asked: just before the first fault that sets the second run
/// apart, or before its consumers do anything that those of the first do not. Without a fault
/// before `stop`, at the first send, or where the runs part if only the consumers differ.
core::Instant opening_of(const Recording& first, const Recording& second, core::Instant stop);

/// How much later the second run is at the same point, if its producer still waits for an ID.
core::Duration lag_at_opening(const Recording& first, const Recording& second,
                              core::Instant opening);

}  // namespace brokerscope::sim::lesson
