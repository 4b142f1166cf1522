#pragma once
// LeaveGroup: members go before their sessions end. One up to version 2, a list from 3 on
// (KIP-345).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct LeaveGroupRequest {
    static constexpr ApiKey api = ApiKey::leave_group;
    using Response = struct LeaveGroupResponse;

    struct MemberIdentity {
        WIRE_FIELDS(MemberIdentity,
            (std::string, member_id)
            (std::optional<std::string>, group_instance_id)
            (std::optional<std::string>, reason, since(5))
        )
    };

    WIRE_FIELDS(LeaveGroupRequest,
        (std::string, group_id)
        (std::string, member_id, until(2))  ///< until version 2
        (std::vector<MemberIdentity>, members, since(3))
    )
};

struct LeaveGroupResponse {
    static constexpr ApiKey api = ApiKey::leave_group;

    struct MemberResponse {
        WIRE_FIELDS(MemberResponse,
            (std::string, member_id)
            (std::optional<std::string>, group_instance_id)
            (ErrorCode, error_code)
        )
    };

    WIRE_FIELDS(LeaveGroupResponse,
        (std::int32_t, throttle_time_ms, since(1))
        (ErrorCode, error_code)
        (std::vector<MemberResponse>, members, since(3))
    )
};

}  // namespace brokerscope::core
