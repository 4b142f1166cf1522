#pragma once
// AlterPartition: a leader proposes a new in-sync set; the controller decides (KIP-497, KIP-903).

#include "core/protocol/message.h"

#include <vector>

namespace brokerscope::core {

struct AlterPartitionRequest {
    static constexpr ApiKey api = ApiKey::alter_partition;
    using Response = struct AlterPartitionResponse;

    struct BrokerState {
        WIRE_FIELDS(BrokerState,
            (std::int32_t, broker_id)
            (std::int64_t, broker_epoch, every, -1)
        )
    };

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (std::int32_t, leader_epoch)
            (std::vector<std::int32_t>, new_isr, until(2))  ///< ids alone, up to version 2
            (std::vector<BrokerState>, new_isr_with_epochs, since(3))  ///< from version 3 on
            /// 0 recovered, 1 recovering from an unclean election
            (std::int8_t, leader_recovery_state)
            (std::int32_t, partition_epoch)
        )
    };

    struct TopicData {
        WIRE_FIELDS(TopicData,
            (Uuid, topic_id)
            (std::vector<PartitionData>, partitions)
        )
    };

    WIRE_FIELDS(AlterPartitionRequest,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch, every, -1)
        (std::vector<TopicData>, topics)
    )
};

struct AlterPartitionResponse {
    static constexpr ApiKey api = ApiKey::alter_partition;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index, FROM_REQUEST(partition_index))
            (ErrorCode, error_code)
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch)
            (std::vector<std::int32_t>, isr)
            (std::int8_t, leader_recovery_state)
            (std::int32_t, partition_epoch)
        )
    };

    struct TopicData {
        WIRE_FIELDS(TopicData,
            (Uuid, topic_id, FROM_REQUEST(topic_id))
            (std::vector<PartitionData>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(AlterPartitionResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::vector<TopicData>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
