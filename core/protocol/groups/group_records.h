#pragma once
// The records of `__consumer_offsets`: committed offsets and groups. The topic is compacted, so a
// key's last record is what holds, and a null value forgets it.
//
//     key    int16 type of the record, then its fields; never compact, no tagged fields
//     value  int16 version, then its fields in that version
//
// Offsets and classic groups are below, groups of the protocol of KIP-848 in
// consumer_group_records.h.

#include "core/protocol/codec.h"
#include "core/protocol/groups/consumer_group_records.h"
#include "core/protocol/share/share_group_records.h"

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace brokerscope::core {

struct OffsetCommitKey {
    static constexpr std::int16_t record_type = 1;

    WIRE_FIELDS(OffsetCommitKey,
        (std::string, group)
        (std::string, topic)
        (std::int32_t, partition)
    )
};

struct OffsetCommitValue {
    static constexpr std::int16_t version_max = 4;
    static constexpr std::int16_t first_flexible = 4;

    WIRE_FIELDS(OffsetCommitValue,
        (std::int64_t, offset)
        (std::int32_t, leader_epoch, since(3), -1)  ///< of the last record consumed
        (std::string, metadata)
        (std::int64_t, commit_timestamp)
        (std::int64_t, expire_timestamp, between(1, 1), -1)  ///< -1: when the group's offsets do
        (Uuid, topic_id, tagged(0, since(4)))
    )
};

struct GroupMetadataKey {
    static constexpr std::int16_t record_type = 2;

    WIRE_FIELDS(GroupMetadataKey,
        (std::string, group)
    )
};

struct GroupMetadataValue {
    static constexpr std::int16_t version_max = 4;
    static constexpr std::int16_t first_flexible = 4;

    struct MemberMetadata {
        WIRE_FIELDS(MemberMetadata,
            (std::string, member_id)
            (std::optional<std::string>, group_instance_id, since(3))
            (std::string, client_id)
            (std::string, client_host)
            (std::int32_t, rebalance_timeout, since(1), -1)
            (std::int32_t, session_timeout)
            (SharedBytes, subscription)  ///< as in JoinGroup, for `protocol`
            (SharedBytes, assignment)  ///< as in SyncGroup
        )
    };

    WIRE_FIELDS(GroupMetadataValue,
        (std::string, protocol_type)
        (std::int32_t, generation)
        (std::optional<std::string>, protocol)
        (std::optional<std::string>, leader)
        (std::int64_t, current_state_timestamp, since(2), -1)
        (std::vector<MemberMetadata>, members)
    )
};

using GroupRecordKey =
    std::variant<OffsetCommitKey, GroupMetadataKey, ConsumerGroupMetadataKey,
                 ConsumerGroupPartitionMetadataKey, ConsumerGroupMemberMetadataKey,
                 ConsumerGroupTargetAssignmentMetadataKey, ConsumerGroupTargetAssignmentMemberKey,
                 ConsumerGroupCurrentMemberAssignmentKey, ConsumerGroupRegularExpressionKey,
                 ShareGroupMemberMetadataKey, ShareGroupMetadataKey,
                 ShareGroupTargetAssignmentMetadataKey, ShareGroupTargetAssignmentMemberKey,
                 ShareGroupCurrentMemberAssignmentKey, ShareGroupStatePartitionMetadataKey>;
/// In the order of the keys.
using GroupRecordValue =
    std::variant<OffsetCommitValue, GroupMetadataValue, ConsumerGroupMetadataValue,
                 ConsumerGroupPartitionMetadataValue, ConsumerGroupMemberMetadataValue,
                 ConsumerGroupTargetAssignmentMetadataValue,
                 ConsumerGroupTargetAssignmentMemberValue,
                 ConsumerGroupCurrentMemberAssignmentValue, ConsumerGroupRegularExpressionValue,
                 ShareGroupMemberMetadataValue, ShareGroupMetadataValue,
                 ShareGroupTargetAssignmentMetadataValue, ShareGroupTargetAssignmentMemberValue,
                 ShareGroupCurrentMemberAssignmentValue, ShareGroupStatePartitionMetadataValue>;

/// Kafka's name without its ending: `OffsetCommit`, `GroupMetadata`.
std::string_view name_of(const GroupRecordKey& key);

Bytes encode_group_key(const GroupRecordKey& key);
/// In the version that Kafka 4.1 writes: an offset that expires by itself in 1, the others in the
/// last one that is not flexible, if there is one (GroupCoordinatorRecordHelpers.java).
Bytes encode_group_value(const GroupRecordValue& value);

/// Errors: truncated, bad_length; unknown_api for a type that is not in the list above.
std::expected<GroupRecordKey, DecodeError> decode_group_key(BytesView key);
/// The value that belongs to `key`, in any version. Errors: all of DecodeFault but bad_frame and
/// unknown_api.
std::expected<GroupRecordValue, DecodeError> decode_group_value(const GroupRecordKey& key,
                                                                BytesView value);

}  // namespace brokerscope::core
