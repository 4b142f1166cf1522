#pragma once
// Control records: what a log tells its readers about itself, one record a batch, with bit 5 of the
// batch's attributes set (ControlRecordType.java). Consumers skip them; they take up an offset.
//
//   key:  version 0 (2 bytes), type (2 bytes)

#include "core/record/batch.h"

#include <array>

namespace brokerscope::core {

enum class ControlType : std::int16_t {
    abort = 0,
    commit = 1,
    leader_change = 2,
    snapshot_header = 3,
    snapshot_footer = 4,
    kraft_version = 5,
    kraft_voters = 6,
};

/// The type that a control record's key names; nothing if the key is none, or of a later version.
std::optional<ControlType> control_type(std::optional<BytesView> key);

std::array<std::byte, 4> control_key(ControlType type);

/// A batch of the one control record, to be stamped by the leader that appends it.
Bytes control_batch(ControlType type, BytesView value, WallTime timestamp);

/// The control record that ends a producer's transaction in one partition
/// (EndTransactionMarker.java). Its value is version 0 (2 bytes) and the coordinator epoch (4).
struct TxnMarker {
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    bool commit = false;
    std::int32_t coordinator_epoch = 0;
};

Bytes marker_batch(const TxnMarker& marker, WallTime timestamp);
/// Nothing for any other batch, including a marker that compaction has emptied.
std::optional<TxnMarker> read_marker(const BatchView& batch);

}  // namespace brokerscope::core
