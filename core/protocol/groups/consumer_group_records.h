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

    std::string group_id;

    bool operator==(const ConsumerGroupMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group_id); }
};

struct ConsumerGroupMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::int32_t epoch = 0;
    std::int64_t metadata_hash = 0;  ///< of the subscribed topics

    bool operator==(const ConsumerGroupMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.epoch);
        codec.tagged(0, self.metadata_hash, every);
    }
};

struct ConsumerGroupPartitionMetadataKey {
    static constexpr std::int16_t record_type = 4;

    std::string group_id;

    bool operator==(const ConsumerGroupPartitionMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group_id); }
};

struct ConsumerGroupPartitionMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    struct TopicMetadata {
        struct PartitionMetadata {
            std::int32_t partition = 0;
            std::vector<std::string> racks;

            bool operator==(const PartitionMetadata&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.partition);
                codec.field(self.racks);
            }
        };

        Uuid topic_id;
        std::string topic_name;
        std::int32_t num_partitions = 0;
        std::vector<PartitionMetadata> partition_metadata;

        bool operator==(const TopicMetadata&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic_id);
            codec.field(self.topic_name);
            codec.field(self.num_partitions);
            codec.field(self.partition_metadata);
        }
    };

    std::vector<TopicMetadata> topics;

    bool operator==(const ConsumerGroupPartitionMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.topics); }
};

struct ConsumerGroupMemberMetadataKey {
    static constexpr std::int16_t record_type = 5;

    std::string group_id;
    std::string member_id;

    bool operator==(const ConsumerGroupMemberMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
    }
};

/// Not inside the value that has it: there an optional of it could not be made yet, as clang reads
/// the standard.
struct ClassicMemberMetadata {
    struct ClassicProtocol {
        std::string name;
        SharedBytes metadata;

        bool operator==(const ClassicProtocol&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.metadata);
        }
    };

    std::int32_t session_timeout_ms = 0;
    std::vector<ClassicProtocol> supported_protocols;

    bool operator==(const ClassicMemberMetadata&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.session_timeout_ms);
        codec.field(self.supported_protocols);
    }
};

struct ConsumerGroupMemberMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::optional<std::string> instance_id;
    std::optional<std::string> rack_id;
    std::string client_id;
    std::string client_host;
    std::vector<std::string> subscribed_topic_names;
    std::optional<std::string> subscribed_topic_regex;
    std::int32_t rebalance_timeout_ms = -1;
    std::optional<std::string> server_assignor;
    /// Of a member that speaks the classic protocol.
    std::optional<ClassicMemberMetadata> classic_member_metadata;

    bool operator==(const ConsumerGroupMemberMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.instance_id);
        codec.field(self.rack_id);
        codec.field(self.client_id);
        codec.field(self.client_host);
        codec.field(self.subscribed_topic_names);
        codec.field(self.subscribed_topic_regex);
        codec.field(self.rebalance_timeout_ms);
        codec.field(self.server_assignor);
        codec.tagged(0, self.classic_member_metadata, every);
    }
};

struct ConsumerGroupTargetAssignmentMetadataKey {
    static constexpr std::int16_t record_type = 6;

    std::string group_id;

    bool operator==(const ConsumerGroupTargetAssignmentMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group_id); }
};

struct ConsumerGroupTargetAssignmentMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::int32_t assignment_epoch = 0;
    std::int64_t assignment_timestamp = 0;  ///< 0: unknown (KIP-1263)

    bool operator==(const ConsumerGroupTargetAssignmentMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.assignment_epoch);
        codec.tagged(0, self.assignment_timestamp, every);
    }
};

struct ConsumerGroupTargetAssignmentMemberKey {
    static constexpr std::int16_t record_type = 7;

    std::string group_id;
    std::string member_id;

    bool operator==(const ConsumerGroupTargetAssignmentMemberKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
    }
};

struct ConsumerGroupTargetAssignmentMemberValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;

    std::vector<TopicPartitions> topic_partitions;

    bool operator==(const ConsumerGroupTargetAssignmentMemberValue&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.topic_partitions); }
};

struct ConsumerGroupCurrentMemberAssignmentKey {
    static constexpr std::int16_t record_type = 8;

    std::string group_id;
    std::string member_id;

    bool operator==(const ConsumerGroupCurrentMemberAssignmentKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
    }
};

struct ConsumerGroupCurrentMemberAssignmentValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;

    std::int32_t member_epoch = 0;
    std::int32_t previous_member_epoch = 0;
    std::int8_t state = 0;  ///< 0 stable, 1 to revoke, 2 to be released, 127 unknown
    std::vector<TopicPartitions> assigned_partitions;
    std::vector<TopicPartitions> partitions_pending_revocation;

    bool operator==(const ConsumerGroupCurrentMemberAssignmentValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.member_epoch);
        codec.field(self.previous_member_epoch);
        codec.field(self.state);
        codec.field(self.assigned_partitions);
        codec.field(self.partitions_pending_revocation);
    }
};

struct ConsumerGroupRegularExpressionKey {
    static constexpr std::int16_t record_type = 16;

    std::string group_id;
    std::string regular_expression;

    bool operator==(const ConsumerGroupRegularExpressionKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.regular_expression);
    }
};

struct ConsumerGroupRegularExpressionValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::vector<std::string> topics;
    std::int64_t version = 0;  ///< of the metadata it was matched with
    std::int64_t timestamp = 0;

    bool operator==(const ConsumerGroupRegularExpressionValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topics);
        codec.field(self.version);
        codec.field(self.timestamp);
    }
};

}  // namespace brokerscope::core
