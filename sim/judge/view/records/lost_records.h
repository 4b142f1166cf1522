#pragma once
// Keeps a consumer's effects with their records when a new leader lacks those records and reuses
// their offsets. Private to `ClusterView`.

#include "sim/judge/view/cluster_view.h"

namespace brokerscope::sim {

/// The batch at `offset` with the latest leader epoch, among those that a replica has or has just
/// truncated.
const LogBatch* batch_in_any_log(const ClusterView& view, trace::Partition partition,
                                 core::Offset offset);

/// The partition has a new leader, whose log ends at `end`.
void lose_records(ConsumedView& read, core::Offset end, const ClusterView& view);
void note_poll(ConsumedView& read, const trace::RecordPolled& fact, const ClusterView& view);
void note_effect(ConsumedView& read, const trace::RecordEffect& fact, std::int64_t turn);

}  // namespace brokerscope::sim
