#pragma once
// ElectLeaders: a leader for partitions, the preferred one or, uncleanly, any that lives (KIP-460).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ElectLeadersRequest {
    static constexpr ApiKey api = ApiKey::elect_leaders;
    using Response = struct ElectLeadersResponse;

    struct TopicPartitions {
        WIRE_FIELDS(TopicPartitions,
            (std::string, topic)
            (std::vector<std::int32_t>, partitions)
        )
    };

    WIRE_FIELDS(ElectLeadersRequest,
        (std::int8_t, election_type, since(1))  ///< 0 preferred, 1 unclean
        (std::optional<std::vector<TopicPartitions>>, topic_partitions)  ///< null: all partitions
        (std::int32_t, timeout_ms, every, 60000)
    )
};

struct ElectLeadersResponse {
    static constexpr ApiKey api = ApiKey::elect_leaders;

    struct PartitionResult {
        WIRE_FIELDS(PartitionResult,
            (std::int32_t, partition_id, FROM_REQUEST(partition_id))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    struct ReplicaElectionResult {
        WIRE_FIELDS(ReplicaElectionResult,
            (std::string, topic, FROM_REQUEST(topic))
            (std::vector<PartitionResult>, partition_result, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(ElectLeadersResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code, since(1))
        (std::vector<ReplicaElectionResult>, replica_election_results,
         FROM_REQUEST(topic_partitions))
    )
};

}  // namespace brokerscope::core
