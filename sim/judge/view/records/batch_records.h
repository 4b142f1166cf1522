#pragma once
// The business records of a batch in a replica's log.

#include "sim/judge/trace/batch_identity.h"
#include "sim/judge/view/replica_log.h"

#include <optional>

namespace brokerscope::sim {

inline trace::ContentHash identity_of(const TraceIndex& index, trace::Partition partition,
                                      const LogBatch& batch) {
    return identity_of(index, partition, batch.base, batch.epoch, batch.content);
}

/// The record at `offset` of the batch; nothing for a control batch, or if no client sent it.
inline std::optional<RecordId> record_in(const TraceIndex& index, trace::Partition partition,
                                         const LogBatch& batch, core::Offset offset) {
    if (batch.control) return std::nullopt;
    return index.record_at(identity_of(index, partition, batch), batch.base, offset);
}

}  // namespace brokerscope::sim
