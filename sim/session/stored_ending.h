#pragma once
// The facts about the end of a run that its verdict needs and no event reports. They are stored in
// the trace's header.

#include "sim/judge/trace/files/trace_file.h"
#include "sim/run/ending/disk_audit.h"
#include "sim/run/run.h"

#include <optional>
#include <vector>

namespace brokerscope::sim {

struct StoredEnding {
    Impairments impairments;
    /// The batches on any disk, for partitions that the audit could not read. Nothing if the disks
    /// were not examined.
    std::optional<std::vector<Unread>> batches;
    /// What is wrong on a disk, but violates no invariant because a fault damaged that disk.
    std::vector<DiskFinding> exempt;
};

void add_ending(Run& run, TraceHeader& header);
/// Nothing if the header has no ending. `names` is the trace's own table.
std::optional<StoredEnding> read_ending(const TraceHeader& header, const trace::NameTable& names);

}  // namespace brokerscope::sim
