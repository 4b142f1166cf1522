#pragma once
// Metadata: which brokers there are and who leads which partition.
//
// No topics in the request means all of them: in version 0 an empty list, from 1 on null.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct MetadataRequest {
    static constexpr ApiKey api = ApiKey::metadata;
    using Response = struct MetadataResponse;

    struct MetadataRequestTopic {
        WIRE_FIELDS(MetadataRequestTopic,
            (Uuid, topic_id, since(10))
            (std::optional<std::string>, name, every.nullable_since(10))
        )
    };

    WIRE_FIELDS(MetadataRequest,
        (std::optional<std::vector<MetadataRequestTopic>>, topics, every.nullable_since(1))
        (bool, allow_auto_topic_creation, since(4), true)
        (bool, include_cluster_authorized_operations, between(8, 10))
        (bool, include_topic_authorized_operations, since(8))
    )
};

struct MetadataResponse {
    static constexpr ApiKey api = ApiKey::metadata;

    struct MetadataResponseBroker {
        WIRE_FIELDS(MetadataResponseBroker,
            (std::int32_t, node_id)
            (std::string, host)
            (std::int32_t, port)
            (std::optional<std::string>, rack, since(1))
        )
    };

    struct MetadataResponsePartition {
        WIRE_FIELDS(MetadataResponsePartition,
            (ErrorCode, error_code)
            (std::int32_t, partition_index)
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch, since(7), -1)
            (std::vector<std::int32_t>, replica_nodes)
            (std::vector<std::int32_t>, isr_nodes)
            (std::vector<std::int32_t>, offline_replicas, since(5))
        )
    };

    struct MetadataResponseTopic {
        WIRE_FIELDS(MetadataResponseTopic,
            (ErrorCode, error_code)
            (std::optional<std::string>, name, every.nullable_since(12) | FROM_REQUEST(name))
            (Uuid, topic_id, since(10) | FROM_REQUEST(topic_id))
            (bool, is_internal, since(1))
            (std::vector<MetadataResponsePartition>, partitions)
            /// bits; INT32_MIN: not asked for
            (std::int32_t, topic_authorized_operations, since(8), INT32_MIN)
        )
    };

    WIRE_FIELDS(MetadataResponse,
        (std::int32_t, throttle_time_ms, since(3))
        (std::vector<MetadataResponseBroker>, brokers)
        (std::optional<std::string>, cluster_id, since(2))
        (std::int32_t, controller_id, since(1), -1)  ///< where clients send administration
        (std::vector<MetadataResponseTopic>, topics, FROM_REQUEST(topics))
        (std::int32_t, cluster_authorized_operations, between(8, 10), INT32_MIN)
        (ErrorCode, error_code, since(13))
    )
};

}  // namespace brokerscope::core
