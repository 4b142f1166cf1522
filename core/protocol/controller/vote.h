#pragma once
// Vote: a controller asks for a vote (KIP-595), or whether it would get one (KIP-996).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct VoteRequest {
    static constexpr ApiKey api = ApiKey::vote;
    using Response = struct VoteResponse;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (std::int32_t, replica_epoch)
            (std::int32_t, replica_id)
            (Uuid, replica_directory_id, since(1))
            (Uuid, voter_directory_id, since(1))
            (std::int32_t, last_offset_epoch)
            (std::int64_t, last_offset)  ///< the log end offset
            (bool, pre_vote, since(2))
        )
    };

    WIRE_FIELDS(VoteRequest,
        (std::optional<std::string>, cluster_id)
        (std::int32_t, voter_id, since(1), -1)
        (std::vector<QuorumTopic<PartitionData>>, topics)
    )
};

struct VoteResponse {
    static constexpr ApiKey api = ApiKey::vote;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch)
            (bool, vote_granted)
        )
    };

    WIRE_FIELDS(VoteResponse,
        (ErrorCode, error_code)
        (std::vector<QuorumTopic<PartitionData>>, topics)
        (std::vector<QuorumNodeEndpoint>, node_endpoints, tagged(0, since(1)))
    )
};

}  // namespace brokerscope::core
