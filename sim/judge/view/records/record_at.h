#pragma once
// Which business record lies at an offset, or had an effect there.

#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/view/cluster_view.h"

#include <optional>

namespace brokerscope::sim {

/// Nothing: the replica (null: there is none) does not hold a producer's record there.
std::optional<RecordId> record_at(const ReplicaView* replica, core::Offset offset,
                                  const TraceIndex& index);

/// With which record the effect at `offset` happened, whatever lies there now. `replica`: of the
/// partition. Pre: `offset` is in `range`.
std::optional<RecordId> record_of(const EffectRange& range, core::Offset offset,
                                  const ReplicaView* replica, const TraceIndex& index);

}  // namespace brokerscope::sim
