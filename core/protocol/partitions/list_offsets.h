#pragma once
// ListOffsets: which offset a partition has at a time; -1 asks for its end, -2 for its beginning.

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct ListOffsetsRequest {
    static constexpr ApiKey api = ApiKey::list_offsets;
    using Response = struct ListOffsetsResponse;

    struct ListOffsetsPartition {
        WIRE_FIELDS(ListOffsetsPartition,
            (std::int32_t, partition_index)
            (std::int32_t, current_leader_epoch, since(4), -1)
            /// ms; -1 latest, -2 earliest, -3 the largest timestamp (7+)
            (std::int64_t, timestamp)
        )
    };

    struct ListOffsetsTopic {
        WIRE_FIELDS(ListOffsetsTopic,
            (std::string, name)
            (std::vector<ListOffsetsPartition>, partitions)
        )
    };

    WIRE_FIELDS(ListOffsetsRequest,
        (std::int32_t, replica_id)  ///< -1 for a consumer
        (std::int8_t, isolation_level, since(2))
        (std::vector<ListOffsetsTopic>, topics)
        (std::int32_t, timeout_ms, since(10))
    )
};

struct ListOffsetsResponse {
    static constexpr ApiKey api = ApiKey::list_offsets;

    struct ListOffsetsPartitionResponse {
        WIRE_FIELDS(ListOffsetsPartitionResponse,
            (std::int32_t, partition_index, FROM_REQUEST(partition_index))
            (ErrorCode, error_code)
            (std::int64_t, timestamp, every, -1)
            (std::int64_t, offset, every, -1)
            (std::int32_t, leader_epoch, since(4), -1)
        )
    };

    struct ListOffsetsTopicResponse {
        WIRE_FIELDS(ListOffsetsTopicResponse,
            (std::string, name, FROM_REQUEST(name))
            (std::vector<ListOffsetsPartitionResponse>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(ListOffsetsResponse,
        (std::int32_t, throttle_time_ms, since(2))
        (std::vector<ListOffsetsTopicResponse>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
