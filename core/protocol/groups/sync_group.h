#pragma once
// SyncGroup: the leader hands in what each member is to have, and every member gets its own part.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct SyncGroupRequest {
    static constexpr ApiKey api = ApiKey::sync_group;
    using Response = struct SyncGroupResponse;

    struct SyncGroupRequestAssignment {
        WIRE_FIELDS(SyncGroupRequestAssignment,
            (std::string, member_id)
            (SharedBytes, assignment)  ///< consumers: an assignment (consumer_protocol.h)
        )
    };

    WIRE_FIELDS(SyncGroupRequest,
        (std::string, group_id)
        (std::int32_t, generation_id)
        (std::string, member_id)
        (std::optional<std::string>, group_instance_id, since(3))
        (std::optional<std::string>, protocol_type, since(5))
        (std::optional<std::string>, protocol_name, since(5))
        (std::vector<SyncGroupRequestAssignment>, assignments)  ///< of the leader; others send none
    )
};

struct SyncGroupResponse {
    static constexpr ApiKey api = ApiKey::sync_group;

    WIRE_FIELDS(SyncGroupResponse,
        (std::int32_t, throttle_time_ms, since(1))
        (ErrorCode, error_code)
        (std::optional<std::string>, protocol_type, since(5))
        (std::optional<std::string>, protocol_name, since(5))
        (SharedBytes, assignment)  ///< consumers: an assignment (consumer_protocol.h)
    )
};

}  // namespace brokerscope::core
