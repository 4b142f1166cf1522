#pragma once
// DescribeTopicPartitions: topics a page at a time, with who may lead beyond the ISR (KIP-966).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

/// `Cursor` of both messages: where a page ends and the next one begins.
struct DescribeTopicPartitionsCursor {
    WIRE_FIELDS(DescribeTopicPartitionsCursor,
        (std::string, topic_name)
        (std::int32_t, partition_index)
    )
};

struct DescribeTopicPartitionsRequest {
    static constexpr ApiKey api = ApiKey::describe_topic_partitions;
    using Response = struct DescribeTopicPartitionsResponse;

    struct TopicRequest {
        WIRE_FIELDS(TopicRequest,
            (std::string, name)
        )
    };

    WIRE_FIELDS(DescribeTopicPartitionsRequest,
        (std::vector<TopicRequest>, topics)
        (std::int32_t, response_partition_limit, every, 2000)
        (std::optional<DescribeTopicPartitionsCursor>, cursor)
    )
};

struct DescribeTopicPartitionsResponse {
    static constexpr ApiKey api = ApiKey::describe_topic_partitions;

    struct DescribeTopicPartitionsResponseTopic {
        struct DescribeTopicPartitionsResponsePartition {
            WIRE_FIELDS(DescribeTopicPartitionsResponsePartition,
                (ErrorCode, error_code)
                (std::int32_t, partition_index)
                (std::int32_t, leader_id)
                (std::int32_t, leader_epoch, every, -1)
                (std::vector<std::int32_t>, replica_nodes)
                (std::vector<std::int32_t>, isr_nodes)
                (std::optional<std::vector<std::int32_t>>, eligible_leader_replicas)
                (std::optional<std::vector<std::int32_t>>, last_known_elr)
                (std::vector<std::int32_t>, offline_replicas)
            )
        };

        WIRE_FIELDS(DescribeTopicPartitionsResponseTopic,
            (ErrorCode, error_code)
            (std::optional<std::string>, name, FROM_REQUEST(name))
            (Uuid, topic_id)
            (bool, is_internal)
            (std::vector<DescribeTopicPartitionsResponsePartition>, partitions)
            (std::int32_t, topic_authorized_operations, every, INT32_MIN)
        )
    };

    WIRE_FIELDS(DescribeTopicPartitionsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DescribeTopicPartitionsResponseTopic>, topics, FROM_REQUEST(topics))
        (std::optional<DescribeTopicPartitionsCursor>, next_cursor)
    )
};

}  // namespace brokerscope::core
