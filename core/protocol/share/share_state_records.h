#pragma once
// The records of `__share_group_state`: a snapshot of a share-partition, and the updates after it.

#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// A share-partition: one partition, as one share group sees it.
struct ShareKey {
    auto operator<=>(const ShareKey&) const = default;

    WIRE_FIELDS(ShareKey,
        (std::string, group_id)
        (Uuid, topic_id)
        (std::int32_t, partition)
    )
};

/// What FindCoordinator takes, and what selects the partition of `__share_group_state`.
std::string coordinator_key(const ShareKey& key);

/// ShareSnapshotValue or ShareUpdateValue, which the codec takes for two versions of one struct.
struct ShareStateValue {
    static constexpr std::int16_t update = 0;
    static constexpr std::int16_t snapshot = 1;

    bool is_snapshot = true;
    WIRE_FIELDS(ShareStateValue,
        (std::int32_t, snapshot_epoch)
        (std::int32_t, state_epoch, since(snapshot))
        (std::int32_t, leader_epoch)
        (std::int64_t, start_offset, every, -1)
        (std::int32_t, delivery_complete_count, tagged(0), -1)
        (std::int64_t, create_timestamp, since(snapshot))
        (std::int64_t, write_timestamp, since(snapshot))
        (std::vector<StateBatch>, state_batches)
    )

    std::int16_t version() const { return is_snapshot ? snapshot : update; }
};

struct ShareStateRecord {
    ShareKey key;
    std::optional<ShareStateValue> value;  ///< absent in a tombstone
};

Bytes encode_share_key(const ShareStateRecord& record);
Bytes encode_share_value(const ShareStateValue& value);
/// Nothing if the record is damaged, or of an unknown type or version.
std::optional<ShareStateRecord> decode_share_record(BytesView key, std::optional<BytesView> value);

}  // namespace brokerscope::core
