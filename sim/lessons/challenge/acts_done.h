#pragma once
// What was done to reach a goal, in the form in which it is reported.

#include "sim/lessons/challenge/exploration.h"

#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// The faults that fired in a run, without the first `own_faults` of its scenario.
std::vector<ActDone> acts_done_in(const Recording& recording, std::size_t own_faults);

/// `clients.billing.consumer."max.poll.records"=1` as an action: `max.poll.records=1`.
ActDone act_of_setting(std::string_view set);

}  // namespace brokerscope::sim::lesson
