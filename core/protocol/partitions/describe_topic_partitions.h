#pragma once
// DescribeTopicPartitions: topics a page at a time, with who may lead beyond the ISR (KIP-966).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

/// `Cursor` of both messages: where a page ends and the next one begins.
struct DescribeTopicPartitionsCursor {
    std::string topic_name;
    std::int32_t partition_index = 0;

    bool operator==(const DescribeTopicPartitionsCursor&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topic_name);
        codec.field(self.partition_index);
    }
};

struct DescribeTopicPartitionsRequest {
    static constexpr ApiKey api = ApiKey::describe_topic_partitions;
    using Response = struct DescribeTopicPartitionsResponse;

    struct TopicRequest {
        std::string name;

        bool operator==(const TopicRequest&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.name); }
    };

    std::vector<TopicRequest> topics;
    std::int32_t response_partition_limit = 2000;
    std::optional<DescribeTopicPartitionsCursor> cursor;

    bool operator==(const DescribeTopicPartitionsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topics);
        codec.field(self.response_partition_limit);
        codec.field(self.cursor);
    }
};

struct DescribeTopicPartitionsResponse {
    static constexpr ApiKey api = ApiKey::describe_topic_partitions;

    struct DescribeTopicPartitionsResponseTopic {
        struct DescribeTopicPartitionsResponsePartition {
            ErrorCode error_code = ErrorCode::none;
            std::int32_t partition_index = 0;
            std::int32_t leader_id = 0;
            std::int32_t leader_epoch = -1;
            std::vector<std::int32_t> replica_nodes;
            std::vector<std::int32_t> isr_nodes;
            std::optional<std::vector<std::int32_t>> eligible_leader_replicas;
            std::optional<std::vector<std::int32_t>> last_known_elr;
            std::vector<std::int32_t> offline_replicas;

            bool operator==(const DescribeTopicPartitionsResponsePartition&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.error_code);
                codec.field(self.partition_index);
                codec.field(self.leader_id);
                codec.field(self.leader_epoch);
                codec.field(self.replica_nodes);
                codec.field(self.isr_nodes);
                codec.field(self.eligible_leader_replicas);
                codec.field(self.last_known_elr);
                codec.field(self.offline_replicas);
            }
        };

        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> name;
        Uuid topic_id;
        bool is_internal = false;
        std::vector<DescribeTopicPartitionsResponsePartition> partitions;
        std::int32_t topic_authorized_operations = INT32_MIN;

        bool operator==(const DescribeTopicPartitionsResponseTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.name);
            codec.field(self.topic_id);
            codec.field(self.is_internal);
            codec.field(self.partitions);
            codec.field(self.topic_authorized_operations);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DescribeTopicPartitionsResponseTopic> topics;
    std::optional<DescribeTopicPartitionsCursor> next_cursor;

    bool operator==(const DescribeTopicPartitionsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.topics);
        codec.field(self.next_cursor);
    }
};

}  // namespace brokerscope::core
