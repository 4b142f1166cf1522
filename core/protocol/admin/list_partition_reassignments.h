#pragma once
// ListPartitionReassignments: the partitions that are being moved (KIP-455).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ListPartitionReassignmentsRequest {
    static constexpr ApiKey api = ApiKey::list_partition_reassignments;
    using Response = struct ListPartitionReassignmentsResponse;

    struct Topic {
        WIRE_FIELDS(Topic,
            (std::string, name)
            (std::vector<std::int32_t>, partition_indexes)
        )
    };

    WIRE_FIELDS(ListPartitionReassignmentsRequest,
        (std::int32_t, timeout_ms, every, 60000)
        (std::optional<std::vector<Topic>>, topics)  ///< null: all
    )
};

struct ListPartitionReassignmentsResponse {
    static constexpr ApiKey api = ApiKey::list_partition_reassignments;

    struct OngoingPartition {
        WIRE_FIELDS(OngoingPartition,
            (std::int32_t, partition_index)
            (std::vector<std::int32_t>, replicas)
            (std::vector<std::int32_t>, adding_replicas)
            (std::vector<std::int32_t>, removing_replicas)
        )
    };

    struct OngoingTopic {
        WIRE_FIELDS(OngoingTopic,
            (std::string, name)
            (std::vector<OngoingPartition>, partitions)
        )
    };

    WIRE_FIELDS(ListPartitionReassignmentsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::vector<OngoingTopic>, topics)
    )
};

}  // namespace brokerscope::core
