#pragma once
// AlterPartitionReassignments: move partitions to other brokers, or cancel a move (KIP-455).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct AlterPartitionReassignmentsRequest {
    static constexpr ApiKey api = ApiKey::alter_partition_reassignments;
    using Response = struct AlterPartitionReassignmentsResponse;

    struct ReassignablePartition {
        WIRE_FIELDS(ReassignablePartition,
            (std::int32_t, partition_index)
            (std::optional<std::vector<std::int32_t>>, replicas)  ///< null: cancel
        )
    };

    struct ReassignableTopic {
        WIRE_FIELDS(ReassignableTopic,
            (std::string, name)
            (std::vector<ReassignablePartition>, partitions)
        )
    };

    WIRE_FIELDS(AlterPartitionReassignmentsRequest,
        (std::int32_t, timeout_ms, every, 60000)
        (bool, allow_replication_factor_change, since(1), true)
        (std::vector<ReassignableTopic>, topics)
    )
};

struct AlterPartitionReassignmentsResponse {
    static constexpr ApiKey api = ApiKey::alter_partition_reassignments;

    struct ReassignablePartitionResponse {
        WIRE_FIELDS(ReassignablePartitionResponse,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    struct ReassignableTopicResponse {
        WIRE_FIELDS(ReassignableTopicResponse,
            (std::string, name)
            (std::vector<ReassignablePartitionResponse>, partitions)
        )
    };

    WIRE_FIELDS(AlterPartitionReassignmentsResponse,
        (std::int32_t, throttle_time_ms)
        (bool, allow_replication_factor_change, since(1), true)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::vector<ReassignableTopicResponse>, responses)
    )
};

}  // namespace brokerscope::core
