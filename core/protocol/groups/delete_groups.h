#pragma once
// DeleteGroups: forget groups that have no members, with all their offsets.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DeleteGroupsRequest {
    static constexpr ApiKey api = ApiKey::delete_groups;
    using Response = struct DeleteGroupsResponse;

    WIRE_FIELDS(DeleteGroupsRequest,
        (std::vector<std::string>, groups_names)
    )
};

struct DeleteGroupsResponse {
    static constexpr ApiKey api = ApiKey::delete_groups;

    struct DeletableGroupResult {
        WIRE_FIELDS(DeletableGroupResult,
            (std::string, group_id, FROM_REQUEST(group_id))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message, since(3), std::nullopt)
        )
    };

    WIRE_FIELDS(DeleteGroupsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DeletableGroupResult>, results, FROM_REQUEST(groups_names))
    )
};

}  // namespace brokerscope::core
