#pragma once
// Which producer batch an event or a log position refers to.
//
// A content hash does not identify a batch: different records can have equal bytes. The first batch
// with a content has that content as its identity, and each later one gets a substitute.
// `TraceIndex::record_at` takes an identity, and `RecordInBatch::content` is one.

#include "sim/judge/trace/causes/trace_index.h"

namespace brokerscope::sim {

/// The batch of an event that has a `content` field; zero for any other event.
trace::ContentHash identity_of(const TraceIndex& index, const trace::Event& event);

/// The batch that the leader of `epoch` wrote at `base`, which has this content in the log.
trace::ContentHash identity_of(const TraceIndex& index, trace::Partition partition,
                               core::Offset base, core::LeaderEpoch epoch,
                               trace::ContentHash content);

}  // namespace brokerscope::sim
