#pragma once
// AssignReplicasToDirs: a broker tells the controller in which log directory a replica lies
// (KIP-858).

#include "core/protocol/message.h"

#include <vector>

namespace brokerscope::core {

struct AssignReplicasToDirsRequest {
    static constexpr ApiKey api = ApiKey::assign_replicas_to_dirs;
    using Response = struct AssignReplicasToDirsResponse;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
        )
    };

    struct TopicData {
        WIRE_FIELDS(TopicData,
            (Uuid, topic_id)
            (std::vector<PartitionData>, partitions)
        )
    };

    struct DirectoryData {
        WIRE_FIELDS(DirectoryData,
            (Uuid, id)
            (std::vector<TopicData>, topics)
        )
    };

    WIRE_FIELDS(AssignReplicasToDirsRequest,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch, every, -1)
        (std::vector<DirectoryData>, directories)
    )
};

struct AssignReplicasToDirsResponse {
    static constexpr ApiKey api = ApiKey::assign_replicas_to_dirs;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
        )
    };

    struct TopicData {
        WIRE_FIELDS(TopicData,
            (Uuid, topic_id)
            (std::vector<PartitionData>, partitions)
        )
    };

    struct DirectoryData {
        WIRE_FIELDS(DirectoryData,
            (Uuid, id)
            (std::vector<TopicData>, topics)
        )
    };

    WIRE_FIELDS(AssignReplicasToDirsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::vector<DirectoryData>, directories)
    )
};

}  // namespace brokerscope::core
