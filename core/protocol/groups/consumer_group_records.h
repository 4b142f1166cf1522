#pragma once
// The records of `__consumer_offsets` that keep groups of the protocol of KIP-848: the group's
// epoch, its members, what each is to have (the target) and what each has now. See group_records.h.

#include "core/protocol/groups/consumer_group_heartbeat.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ConsumerGroupMetadataKey {
    static constexpr std::int16_t record_type = 3;

    WIRE_FIELDS(ConsumerGroupMetadataKey,
        (std::string, group_id)
    )
};

struct ConsumerGroupMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ConsumerGroupMetadataValue,
        (std::int32_t, epoch)
        (std::int64_t, metadata_hash, tagged(0))  ///< of the subscribed topics
    )
};

struct ConsumerGroupPartitionMetadataKey {
    static constexpr std::int16_t record_type = 4;

    WIRE_FIELDS(ConsumerGroupPartitionMetadataKey,
        (std::string, group_id)
    )
};

struct ConsumerGroupPartitionMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    struct TopicMetadata {
        struct PartitionMetadata {
            WIRE_FIELDS(PartitionMetadata,
                (std::int32_t, partition)
                (std::vector<std::string>, racks)
            )
        };

        WIRE_FIELDS(TopicMetadata,
            (Uuid, topic_id)
            (std::string, topic_name)
            (std::int32_t, num_partitions)
            (std::vector<PartitionMetadata>, partition_metadata)
        )
    };

    WIRE_FIELDS(ConsumerGroupPartitionMetadataValue,
        (std::vector<TopicMetadata>, topics)
    )
};

struct ConsumerGroupMemberMetadataKey {
    static constexpr std::int16_t record_type = 5;

    WIRE_FIELDS(ConsumerGroupMemberMetadataKey,
        (std::string, group_id)
        (std::string, member_id)
    )
};

/// Not inside the value that has it: there an optional of it could not be made yet, as clang reads
/// the standard.
struct ClassicMemberMetadata {
    struct ClassicProtocol {
        WIRE_FIELDS(ClassicProtocol,
            (std::string, name)
            (SharedBytes, metadata)
        )
    };

    WIRE_FIELDS(ClassicMemberMetadata,
        (std::int32_t, session_timeout_ms)
        (std::vector<ClassicProtocol>, supported_protocols)
    )
};

struct ConsumerGroupMemberMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ConsumerGroupMemberMetadataValue,
        (std::optional<std::string>, instance_id)
        (std::optional<std::string>, rack_id)
        (std::string, client_id)
        (std::string, client_host)
        (std::vector<std::string>, subscribed_topic_names)
        (std::optional<std::string>, subscribed_topic_regex)
        (std::int32_t, rebalance_timeout_ms, every, -1)
        (std::optional<std::string>, server_assignor)
        /// Of a member that speaks the classic protocol.
        (std::optional<ClassicMemberMetadata>, classic_member_metadata, tagged(0))
    )
};

struct ConsumerGroupTargetAssignmentMetadataKey {
    static constexpr std::int16_t record_type = 6;

    WIRE_FIELDS(ConsumerGroupTargetAssignmentMetadataKey,
        (std::string, group_id)
    )
};

struct ConsumerGroupTargetAssignmentMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ConsumerGroupTargetAssignmentMetadataValue,
        (std::int32_t, assignment_epoch)
        (std::int64_t, assignment_timestamp, tagged(0))  ///< 0: unknown (KIP-1263)
    )
};

struct ConsumerGroupTargetAssignmentMemberKey {
    static constexpr std::int16_t record_type = 7;

    WIRE_FIELDS(ConsumerGroupTargetAssignmentMemberKey,
        (std::string, group_id)
        (std::string, member_id)
    )
};

struct ConsumerGroupTargetAssignmentMemberValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;

    WIRE_FIELDS(ConsumerGroupTargetAssignmentMemberValue,
        (std::vector<TopicPartitions>, topic_partitions)
    )
};

struct ConsumerGroupCurrentMemberAssignmentKey {
    static constexpr std::int16_t record_type = 8;

    WIRE_FIELDS(ConsumerGroupCurrentMemberAssignmentKey,
        (std::string, group_id)
        (std::string, member_id)
    )
};

struct ConsumerGroupCurrentMemberAssignmentValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;

    WIRE_FIELDS(ConsumerGroupCurrentMemberAssignmentValue,
        (std::int32_t, member_epoch)
        (std::int32_t, previous_member_epoch)
        (std::int8_t, state)  ///< 0 stable, 1 to revoke, 2 to be released, 127 unknown
        (std::vector<TopicPartitions>, assigned_partitions)
        (std::vector<TopicPartitions>, partitions_pending_revocation)
    )
};

struct ConsumerGroupRegularExpressionKey {
    static constexpr std::int16_t record_type = 16;

    WIRE_FIELDS(ConsumerGroupRegularExpressionKey,
        (std::string, group_id)
        (std::string, regular_expression)
    )
};

struct ConsumerGroupRegularExpressionValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ConsumerGroupRegularExpressionValue,
        (std::vector<std::string>, topics)
        (std::int64_t, version)  ///< of the metadata it was matched with
        (std::int64_t, timestamp)
    )
};

}  // namespace brokerscope::core
