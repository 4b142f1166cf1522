#pragma once
// CreatePartitions: more partitions for topics that exist (KIP-195).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct CreatePartitionsRequest {
    static constexpr ApiKey api = ApiKey::create_partitions;
    using Response = struct CreatePartitionsResponse;

    struct CreatePartitionsAssignment {
        WIRE_FIELDS(CreatePartitionsAssignment,
            (std::vector<std::int32_t>, broker_ids)
        )
    };

    struct CreatePartitionsTopic {
        WIRE_FIELDS(CreatePartitionsTopic,
            (std::string, name)
            (std::int32_t, count)  ///< how many it has afterwards
            /// Replicas of each new partition; null: the controller places them.
            (std::optional<std::vector<CreatePartitionsAssignment>>, assignments)
        )
    };

    WIRE_FIELDS(CreatePartitionsRequest,
        (std::vector<CreatePartitionsTopic>, topics)
        (std::int32_t, timeout_ms, every, 60000)
        (bool, validate_only)
    )
};

struct CreatePartitionsResponse {
    static constexpr ApiKey api = ApiKey::create_partitions;

    struct CreatePartitionsTopicResult {
        WIRE_FIELDS(CreatePartitionsTopicResult,
            (std::string, name, FROM_REQUEST(name))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    WIRE_FIELDS(CreatePartitionsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<CreatePartitionsTopicResult>, results, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
