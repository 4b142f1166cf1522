#pragma once
// ListGroups: the groups that a broker coordinates.

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct ListGroupsRequest {
    static constexpr ApiKey api = ApiKey::list_groups;
    using Response = struct ListGroupsResponse;

    WIRE_FIELDS(ListGroupsRequest,
        (std::vector<std::string>, states_filter, since(4))  ///< empty: all
        (std::vector<std::string>, types_filter, since(5))  ///< empty: all
    )
};

struct ListGroupsResponse {
    static constexpr ApiKey api = ApiKey::list_groups;

    struct ListedGroup {
        WIRE_FIELDS(ListedGroup,
            (std::string, group_id)
            (std::string, protocol_type)
            (std::string, group_state, since(4))
            (std::string, group_type, since(5))
        )
    };

    WIRE_FIELDS(ListGroupsResponse,
        (std::int32_t, throttle_time_ms, since(1))
        (ErrorCode, error_code)
        (std::vector<ListedGroup>, groups)
    )
};

}  // namespace brokerscope::core
