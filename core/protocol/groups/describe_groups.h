#pragma once
// DescribeGroups: what a classic group is made of.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeGroupsRequest {
    static constexpr ApiKey api = ApiKey::describe_groups;
    using Response = struct DescribeGroupsResponse;

    WIRE_FIELDS(DescribeGroupsRequest,
        (std::vector<std::string>, groups)
        (bool, include_authorized_operations, since(3))
    )
};

struct DescribeGroupsResponse {
    static constexpr ApiKey api = ApiKey::describe_groups;

    struct DescribedGroup {
        struct DescribedGroupMember {
            WIRE_FIELDS(DescribedGroupMember,
                (std::string, member_id)
                (std::optional<std::string>, group_instance_id, since(4))
                (std::string, client_id)
                (std::string, client_host)
                (SharedBytes, member_metadata)  ///< of the protocol that the group chose
                (SharedBytes, member_assignment)
            )
        };

        WIRE_FIELDS(DescribedGroup,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message, since(6))
            (std::string, group_id, FROM_REQUEST(group_id))
            (std::string, group_state)
            (std::string, protocol_type)
            (std::string, protocol_data)
            (std::vector<DescribedGroupMember>, members)
            (std::int32_t, authorized_operations, since(3), INT32_MIN)
        )
    };

    WIRE_FIELDS(DescribeGroupsResponse,
        (std::int32_t, throttle_time_ms, since(1))
        (std::vector<DescribedGroup>, groups, FROM_REQUEST(groups))
    )
};

}  // namespace brokerscope::core
