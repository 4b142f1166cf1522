#pragma once
// The records of `__share_group_state`: a snapshot of a share-partition, and the updates after it.

#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// A share-partition: one partition, as one share group sees it.
struct ShareKey {
    std::string group_id = {};
    Uuid topic_id = {};
    std::int32_t partition = 0;

    auto operator<=>(const ShareKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topic_id);
        codec.field(self.partition);
    }
};

/// What FindCoordinator takes, and what selects the partition of `__share_group_state`.
std::string coordinator_key(const ShareKey& key);

/// ShareSnapshotValue or ShareUpdateValue. An update has no state epoch and no timestamps.
struct ShareStateValue {
    bool is_snapshot = true;
    std::int32_t snapshot_epoch = 0;
    std::int32_t state_epoch = 0;
    std::int32_t leader_epoch = 0;
    std::int64_t start_offset = -1;
    std::int32_t delivery_complete_count = -1;
    std::int64_t create_timestamp = 0;
    std::int64_t write_timestamp = 0;
    std::vector<StateBatch> state_batches = {};

    static void describe(auto& codec, auto& self) {
        codec.field(self.snapshot_epoch);
        if (self.is_snapshot) codec.field(self.state_epoch);
        codec.field(self.leader_epoch);
        codec.field(self.start_offset);
        if (self.is_snapshot) {
            codec.field(self.create_timestamp);
            codec.field(self.write_timestamp);
        }
        codec.field(self.state_batches);
        codec.tagged(0, self.delivery_complete_count, every, -1);
    }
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
