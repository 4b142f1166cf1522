#pragma once
// Every way to act once in a recorded run: each allowed action on each message and, on each thing,
// at each moment that makes a difference to it.
//
// Acts of equal effect stand for each other. Between two events of a broker or a program it is the
// same one: whoever crashes it there finds and leaves the same. Exchanges without news, and
// questions that change nothing where they are asked, make no other one of it either.

#include "sim/session/recording.h"

#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

/// Acts after `from`, up to the end of the story, by action and time. A message is acted on when it
/// is sent; everything else happens just before an event of its thing, or behind the last, and at
/// both ends of a stretch in which only time-outs run. What lasts is tried
/// until the end and for one second; a pause also for a minute; a loss with and without notice; a
/// delay by a tenth of a second and by a minute. `on`: only what strikes one of these nodes; empty:
/// any.
std::vector<scenario::Fault> placements_of(const std::vector<std::string>& allowed,
                                           const Recording& run, core::Instant from,
                                           const std::vector<std::string>& on = {});

}  // namespace brokerscope::sim::lesson
