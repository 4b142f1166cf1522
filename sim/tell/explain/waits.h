#pragma once
// Who waited for whom, as facts.

#include "sim/judge/cause/stalls.h"
#include "sim/tell/explain/slice.h"

namespace brokerscope::sim::narrative {

/// The waits that account for a noticeable part of `stall`. Each is followed by its reasons.
std::vector<Fact> wait_facts(TraceReader& reader, const cause::Stall& stall, const Words& words,
                             const std::set<std::int32_t>& irrelevant_faults);

}  // namespace brokerscope::sim::narrative
