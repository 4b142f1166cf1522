#pragma once
// OffsetForLeaderEpoch: where an epoch ends in the leader's log, so that a reader can tell whether
// what it read is still there (KIP-101, KIP-320).

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct OffsetForLeaderEpochRequest {
    static constexpr ApiKey api = ApiKey::offset_for_leader_epoch;
    using Response = struct OffsetForLeaderEpochResponse;

    struct OffsetForLeaderPartition {
        WIRE_FIELDS(OffsetForLeaderPartition,
            (std::int32_t, partition)
            (std::int32_t, current_leader_epoch, every, -1)
            (std::int32_t, leader_epoch)
        )
    };

    struct OffsetForLeaderTopic {
        WIRE_FIELDS(OffsetForLeaderTopic,
            (std::string, topic)
            (std::vector<OffsetForLeaderPartition>, partitions)
        )
    };

    WIRE_FIELDS(OffsetForLeaderEpochRequest,
        (std::int32_t, replica_id, since(3), -2)  ///< -1 a consumer, -2 unknown
        (std::vector<OffsetForLeaderTopic>, topics)
    )
};

struct OffsetForLeaderEpochResponse {
    static constexpr ApiKey api = ApiKey::offset_for_leader_epoch;

    struct EpochEndOffset {
        WIRE_FIELDS(EpochEndOffset,
            (ErrorCode, error_code)
            (std::int32_t, partition, FROM_REQUEST(partition))
            (std::int32_t, leader_epoch, every, -1)
            (std::int64_t, end_offset, every, -1)
        )
    };

    struct OffsetForLeaderTopicResult {
        WIRE_FIELDS(OffsetForLeaderTopicResult,
            (std::string, topic, FROM_REQUEST(topic))
            (std::vector<EpochEndOffset>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(OffsetForLeaderEpochResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<OffsetForLeaderTopicResult>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
