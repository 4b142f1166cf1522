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

    std::string group;
    std::string topic;
    std::int32_t partition = 0;

    bool operator==(const OffsetCommitKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group);
        codec.field(self.topic);
        codec.field(self.partition);
    }
};

struct OffsetCommitValue {
    static constexpr std::int16_t version_max = 4;
    static constexpr std::int16_t first_flexible = 4;

    std::int64_t offset = 0;
    std::int32_t leader_epoch = -1;  ///< of the last record consumed
    std::string metadata;
    std::int64_t commit_timestamp = 0;
    std::int64_t expire_timestamp = -1;  ///< -1: when the group's offsets do
    Uuid topic_id;

    bool operator==(const OffsetCommitValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.offset);
        codec.field(self.leader_epoch, since(3));
        codec.field(self.metadata);
        codec.field(self.commit_timestamp);
        codec.field(self.expire_timestamp, between(1, 1));
        codec.tagged(0, self.topic_id, since(4));
    }
};

struct GroupMetadataKey {
    static constexpr std::int16_t record_type = 2;

    std::string group;

    bool operator==(const GroupMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group); }
};

struct GroupMetadataValue {
    static constexpr std::int16_t version_max = 4;
    static constexpr std::int16_t first_flexible = 4;

    struct MemberMetadata {
        std::string member_id;
        std::optional<std::string> group_instance_id;
        std::string client_id;
        std::string client_host;
        std::int32_t rebalance_timeout = -1;
        std::int32_t session_timeout = 0;
        SharedBytes subscription;  ///< as in JoinGroup, for `protocol`
        SharedBytes assignment;    ///< as in SyncGroup

        bool operator==(const MemberMetadata&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.member_id);
            codec.field(self.group_instance_id, since(3));
            codec.field(self.client_id);
            codec.field(self.client_host);
            codec.field(self.rebalance_timeout, since(1));
            codec.field(self.session_timeout);
            codec.field(self.subscription);
            codec.field(self.assignment);
        }
    };

    std::string protocol_type;
    std::int32_t generation = 0;
    std::optional<std::string> protocol;
    std::optional<std::string> leader;
    std::int64_t current_state_timestamp = -1;
    std::vector<MemberMetadata> members;

    bool operator==(const GroupMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.protocol_type);
        codec.field(self.generation);
        codec.field(self.protocol);
        codec.field(self.leader);
        codec.field(self.current_state_timestamp, since(2));
        codec.field(self.members);
    }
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
