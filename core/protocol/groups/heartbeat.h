#pragma once
// Heartbeat: a member of a group lives, and learns by an error that the group is to be formed anew.

#include "core/protocol/message.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct HeartbeatRequest {
    static constexpr ApiKey api = ApiKey::heartbeat;
    using Response = struct HeartbeatResponse;

    WIRE_FIELDS(HeartbeatRequest,
        (std::string, group_id)
        (std::int32_t, generation_id)
        (std::string, member_id)
        (std::optional<std::string>, group_instance_id, since(3))
    )
};

struct HeartbeatResponse {
    static constexpr ApiKey api = ApiKey::heartbeat;

    WIRE_FIELDS(HeartbeatResponse,
        (std::int32_t, throttle_time_ms, since(1))
        (ErrorCode, error_code)
    )
};

}  // namespace brokerscope::core
