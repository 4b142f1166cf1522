#pragma once
// DescribeQuorum: the leader of the controller quorum, and how far each replica has fetched.

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeQuorumRequest {
    static constexpr ApiKey api = ApiKey::describe_quorum;
    using Response = struct DescribeQuorumResponse;

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
        )
    };

    WIRE_FIELDS(DescribeQuorumRequest,
        (std::vector<QuorumTopic<PartitionData>>, topics)
    )
};

struct DescribeQuorumResponse {
    static constexpr ApiKey api = ApiKey::describe_quorum;

    struct ReplicaState {
        WIRE_FIELDS(ReplicaState,
            (std::int32_t, replica_id)
            (Uuid, replica_directory_id, since(2))
            (std::int64_t, log_end_offset)
            (std::int64_t, last_fetch_timestamp, since(1), -1)
            (std::int64_t, last_caught_up_timestamp, since(1), -1)
        )
    };

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message, since(2))
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch)
            (std::int64_t, high_watermark)
            (std::vector<ReplicaState>, current_voters)
            (std::vector<ReplicaState>, observers)
        )
    };

    struct Node {
        WIRE_FIELDS(Node,
            (std::int32_t, node_id)
            (std::vector<QuorumListener>, listeners)
        )
    };

    WIRE_FIELDS(DescribeQuorumResponse,
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message, since(2))
        (std::vector<QuorumTopic<PartitionData>>, topics)
        (std::vector<Node>, nodes, since(2))
    )
};

}  // namespace brokerscope::core
