#pragma once
// BrokerHeartbeat: a broker's sign of life, and how far it has read the metadata log (KIP-631).

#include "core/protocol/message.h"

#include <vector>

namespace brokerscope::core {

struct BrokerHeartbeatRequest {
    static constexpr ApiKey api = ApiKey::broker_heartbeat;
    using Response = struct BrokerHeartbeatResponse;

    WIRE_FIELDS(BrokerHeartbeatRequest,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch, every, -1)
        (std::int64_t, current_metadata_offset)
        (bool, want_fence)
        (bool, want_shut_down)
        (std::vector<Uuid>, offline_log_dirs, tagged(0, since(1)))
    )
};

struct BrokerHeartbeatResponse {
    static constexpr ApiKey api = ApiKey::broker_heartbeat;

    WIRE_FIELDS(BrokerHeartbeatResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (bool, is_caught_up)
        (bool, is_fenced, every, true)
        (bool, should_shut_down)
    )
};

}  // namespace brokerscope::core
