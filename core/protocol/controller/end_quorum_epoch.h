#pragma once
// EndQuorumEpoch: the leader of the controller quorum resigns and names its successors (KIP-595).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct EndQuorumEpochRequest {
    static constexpr ApiKey api = ApiKey::end_quorum_epoch;
    using Response = struct EndQuorumEpochResponse;

    struct ReplicaInfo {
        WIRE_FIELDS(ReplicaInfo,
            (std::int32_t, candidate_id)
            (Uuid, candidate_directory_id)
        )
    };

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch)
            (std::vector<std::int32_t>, preferred_successors, until(0))
            (std::vector<ReplicaInfo>, preferred_candidates, since(1))
        )
    };

    WIRE_FIELDS(EndQuorumEpochRequest,
        (std::optional<std::string>, cluster_id)
        (std::vector<QuorumTopic<PartitionData>>, topics)
        (std::vector<QuorumListener>, leader_endpoints, since(1))
    )
};

struct EndQuorumEpochResponse {
    static constexpr ApiKey api = ApiKey::end_quorum_epoch;

    WIRE_FIELDS(EndQuorumEpochResponse,
        (ErrorCode, error_code)
        (std::vector<QuorumTopic<QuorumEpochResult>>, topics)
        (std::vector<QuorumNodeEndpoint>, node_endpoints, tagged(0, since(1)))
    )
};

}  // namespace brokerscope::core
