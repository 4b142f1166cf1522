#pragma once
// Find the incidents of a run, and give each its scope. They decide nothing about a violation.

#include "sim/judge/guarantee/run_record.h"

namespace brokerscope::sim {

/// Incidents of logs, disks and producers.
void detect_in_logs(const RunRecord& run, IncidentIndex& found);
/// Incidents of one group's members and offsets.
void detect_in_group(const RunRecord& run, const GroupTerms& group, IncidentIndex& found);

}  // namespace brokerscope::sim
