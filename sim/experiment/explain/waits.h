#pragma once
// Who waited for whom, as facts.

#include "sim/experiment/explain/slice.h"
#include "sim/experiment/rerun/stalls.h"

namespace brokerscope::sim::narrative {

/// The waits that account for a noticeable part of `stall`. Each is followed by its reasons.
std::vector<Fact> wait_facts(TraceReader& reader, const cause::Stall& stall, const Words& words,
                             const std::set<std::int32_t>& needed_faults,
                             const std::set<std::int32_t>& irrelevant_faults);

/// The time in which the consumer of `focus` could have read its record before retention deleted
/// it, or before a start that faults had delayed. Nothing if that is not what happened.
std::optional<cause::Stall> wait_until_skipped(TraceReader& reader, const Focus& focus,
                                               const Words& words);

}  // namespace brokerscope::sim::narrative
