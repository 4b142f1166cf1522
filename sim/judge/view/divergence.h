#pragma once
// Replicas that hold different records at the same offset.

#include "sim/judge/trace/trace_index.h"
#include "sim/judge/view/cluster_view.h"

#include <optional>

namespace brokerscope::sim {

struct DivergentRecord {
    RecordId own;
    RecordId leaders;
    trace::Name leader;
    /// It is below both high watermarks of an in-sync follower, so no truncation is to come.
    bool is_harm = false;
};

/// Nothing if there is no leader, if either log has no record there, or if both have the same.
std::optional<DivergentRecord> divergence_at(const ClusterView& view, const ReplicaView& replica,
                                             core::Offset offset, const TraceIndex& index);

}  // namespace brokerscope::sim
