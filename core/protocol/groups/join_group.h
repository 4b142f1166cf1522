#pragma once
// JoinGroup: a member asks to be in the next generation of its group, and says which protocols (for
// consumers: assignors) it speaks. The answer comes when all members have asked; the leader's alone
// lists them.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct JoinGroupRequest {
    static constexpr ApiKey api = ApiKey::join_group;
    using Response = struct JoinGroupResponse;

    struct JoinGroupRequestProtocol {
        WIRE_FIELDS(JoinGroupRequestProtocol,
            (std::string, name)
            (SharedBytes, metadata)  ///< consumers: a subscription (consumer_protocol.h)
        )
    };

    WIRE_FIELDS(JoinGroupRequest,
        (std::string, group_id)
        (std::int32_t, session_timeout_ms)
        (std::int32_t, rebalance_timeout_ms, since(1), -1)  ///< -1 in version 0: the session's
        (std::string, member_id)  ///< empty: to be given by the coordinator
        (std::optional<std::string>, group_instance_id, since(5))
        (std::string, protocol_type)
        (std::vector<JoinGroupRequestProtocol>, protocols)
        (std::optional<std::string>, reason, since(8))
    )
};

struct JoinGroupResponse {
    static constexpr ApiKey api = ApiKey::join_group;

    struct JoinGroupResponseMember {
        WIRE_FIELDS(JoinGroupResponseMember,
            (std::string, member_id)
            (std::optional<std::string>, group_instance_id, since(5))
            (SharedBytes, metadata)  ///< consumers: a subscription (consumer_protocol.h)
        )
    };

    WIRE_FIELDS(JoinGroupResponse,
        (std::int32_t, throttle_time_ms, since(2))
        (ErrorCode, error_code)
        (std::int32_t, generation_id, every, -1)
        (std::optional<std::string>, protocol_type, since(7))
        /// never null before version 7
        (std::optional<std::string>, protocol_name, every.nullable_since(7), "")
        (std::string, leader)
        (bool, skip_assignment, since(9))  ///< the assignment stands (KIP-814)
        (std::string, member_id, FROM_REQUEST(member_id))
        (std::vector<JoinGroupResponseMember>, members)
    )
};

}  // namespace brokerscope::core
