#pragma once
// The harm in a run that has ended, for its pictures.

#include "sim/judge/trace/trace_store.h"
#include "sim/judge/view/harm.h"
#include "sim/scenario/scenario.h"
#include "sim/tell/report/report_text.h"

#include <vector>

namespace brokerscope::sim {

/// In the order in which it happened; empty if the report found no loss, duplicate or reordering.
/// It is what a `RecordLedger` sees, and the losses and duplicates that only the checks find: in
/// transactions, on corrupted disks, and in records that a consumer never polled.
std::vector<Harm> harms_of(const scenario::Scenario& scenario, const Report& report,
                           TraceReader& reader);

}  // namespace brokerscope::sim
