#pragma once
// What compaction leaves of a batch: some of its records, each at its own offset and time
// (MemoryRecords.filterTo of Kafka). Base offset, last offset, leader epoch, producer and sequence
// numbers stay as they are, so that a log never gets new offsets; a batch that has no record left
// may stay as a header, for the sake of what that says.

#include "core/record/record.h"

#include <functional>
#include <optional>

namespace brokerscope::core {

struct FilteredBatch {
    Bytes bytes;               ///< the batch as it is now; as it was, if every record was kept
    std::int32_t records = 0;  ///< that it has
    bool is_changed = false;
};

/// `batch` with the records that `keeps` wants. `tombstone_horizon`: from when on its tombstones,
/// if it keeps any and no such time stands in it, may go (KIP-534). Errors: those of RecordReader.
std::expected<FilteredBatch, BatchError> filter_batch(
    const BatchView& batch, const std::function<bool(const RecordView&)>& keeps,
    WallTime tombstone_horizon);
/// The same for a marker whose transaction has no records left: it is kept, and gets a time from
/// which on it may go.
std::expected<FilteredBatch, BatchError> date_marker(const BatchView& batch, WallTime horizon);

}  // namespace brokerscope::core
