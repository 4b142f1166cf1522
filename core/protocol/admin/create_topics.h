#pragma once
// CreateTopics: new topics, with counts or with an explicit assignment of replicas.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct CreateTopicsRequest {
    static constexpr ApiKey api = ApiKey::create_topics;
    using Response = struct CreateTopicsResponse;

    struct CreatableReplicaAssignment {
        WIRE_FIELDS(CreatableReplicaAssignment,
            (std::int32_t, partition_index)
            (std::vector<std::int32_t>, broker_ids)
        )
    };

    struct CreatableTopicConfig {
        WIRE_FIELDS(CreatableTopicConfig,
            (std::string, name)
            (std::optional<std::string>, value)
        )
    };

    struct CreatableTopic {
        WIRE_FIELDS(CreatableTopic,
            (std::string, name)
            /// -1 with an assignment, or for the broker's default (4+)
            (std::int32_t, num_partitions)
            (std::int16_t, replication_factor)  ///< -1 likewise
            (std::vector<CreatableReplicaAssignment>, assignments)
            (std::vector<CreatableTopicConfig>, configs)
        )
    };

    WIRE_FIELDS(CreateTopicsRequest,
        (std::vector<CreatableTopic>, topics)
        (std::int32_t, timeout_ms, every, 60000)
        (bool, validate_only)
    )
};

struct CreateTopicsResponse {
    static constexpr ApiKey api = ApiKey::create_topics;

    struct CreatableTopicConfigs {
        WIRE_FIELDS(CreatableTopicConfigs,
            (std::string, name)
            (std::optional<std::string>, value)
            (bool, read_only)
            (std::int8_t, config_source, every, -1)
            (bool, is_sensitive)
        )
    };

    struct CreatableTopicResult {
        WIRE_FIELDS(CreatableTopicResult,
            (std::string, name, FROM_REQUEST(name))
            (Uuid, topic_id, since(7))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (ErrorCode, topic_config_error_code, tagged(0, since(5)))
            (std::int32_t, num_partitions, since(5), -1)
            (std::int16_t, replication_factor, since(5), -1)
            (std::optional<std::vector<CreatableTopicConfigs>>, configs, since(5))
        )
    };

    WIRE_FIELDS(CreateTopicsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<CreatableTopicResult>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
