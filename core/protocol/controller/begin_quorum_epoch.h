#pragma once
// BeginQuorumEpoch: the leader of the controller quorum announces itself to a voter (KIP-595).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct BeginQuorumEpochRequest {
    static constexpr ApiKey api = ApiKey::begin_quorum_epoch;
    using Response = struct BeginQuorumEpochResponse;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (Uuid, voter_directory_id, since(1))
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch)
        )
    };

    WIRE_FIELDS(BeginQuorumEpochRequest,
        (std::optional<std::string>, cluster_id)
        (std::int32_t, voter_id, since(1), -1)
        (std::vector<QuorumTopic<PartitionData>>, topics)
        (std::vector<QuorumListener>, leader_endpoints, since(1))
    )
};

struct BeginQuorumEpochResponse {
    static constexpr ApiKey api = ApiKey::begin_quorum_epoch;

    WIRE_FIELDS(BeginQuorumEpochResponse,
        (ErrorCode, error_code)
        (std::vector<QuorumTopic<QuorumEpochResult>>, topics)
        (std::vector<QuorumNodeEndpoint>, node_endpoints, tagged(0, since(1)))
    )
};

}  // namespace brokerscope::core
