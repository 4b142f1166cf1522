#pragma once
// Who leads instead, in the answers of Fetch and Produce: a broker that does not lead a partition
// names its leader, and where that one listens, so that the client need not ask for metadata first
// (KIP-951).

#include "core/protocol/message.h"

#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope::core {

struct LeaderIdAndEpoch {
    WIRE_FIELDS(LeaderIdAndEpoch,
        (std::int32_t, leader_id, every, -1)
        (std::int32_t, leader_epoch, every, -1)
    )
};

struct NodeEndpoint {
    WIRE_FIELDS(NodeEndpoint,
        (std::int32_t, node_id)
        (std::string, host)
        (std::int32_t, port)
        (std::optional<std::string>, rack)
    )
};

}  // namespace brokerscope::core
