#pragma once
// The harms of a finished run: what its account and its checks found, each with its place and its
// deciding event.

#include "sim/judge/account/deciding_events.h"
#include "sim/judge/view/records/harm.h"

namespace brokerscope::sim {

/// Without their times, and in no particular order.
std::vector<Harm> harms_in(const Listing& listing, const DecidingEvents& events);

}  // namespace brokerscope::sim
