#pragma once
// The structures that the messages of the controller quorum share (KIP-595, KIP-853).

#include "core/protocol/message.h"

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::core {

template <class Partition>
struct QuorumTopic {
    WIRE_FIELDS(QuorumTopic,
        (std::string, topic_name)
        (std::vector<Partition>, partitions)
    )
};

struct QuorumNodeEndpoint {
    WIRE_FIELDS(QuorumNodeEndpoint,
        (std::int32_t, node_id)
        (std::string, host)
        (std::uint16_t, port)
    )
};

struct QuorumListener {
    WIRE_FIELDS(QuorumListener,
        (std::string, name)
        (std::string, host)
        (std::uint16_t, port)
    )
};

/// The response to BeginQuorumEpoch and to EndQuorumEpoch for one partition.
struct QuorumEpochResult {
    WIRE_FIELDS(QuorumEpochResult,
        (std::int32_t, partition_index)
        (ErrorCode, error_code)
        (std::int32_t, leader_id)
        (std::int32_t, leader_epoch)
    )
};

}  // namespace brokerscope::core
