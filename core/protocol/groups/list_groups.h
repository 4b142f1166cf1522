#pragma once
// ListGroups: the groups that a broker coordinates.

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct ListGroupsRequest {
    static constexpr ApiKey api = ApiKey::list_groups;
    using Response = struct ListGroupsResponse;

    std::vector<std::string> states_filter;  ///< empty: all
    std::vector<std::string> types_filter;   ///< empty: all

    bool operator==(const ListGroupsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.states_filter, since(4));
        codec.field(self.types_filter, since(5));
    }
};

struct ListGroupsResponse {
    static constexpr ApiKey api = ApiKey::list_groups;

    struct ListedGroup {
        std::string group_id;
        std::string protocol_type;
        std::string group_state;
        std::string group_type;

        bool operator==(const ListedGroup&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.group_id);
            codec.field(self.protocol_type);
            codec.field(self.group_state, since(4));
            codec.field(self.group_type, since(5));
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<ListedGroup> groups;

    bool operator==(const ListGroupsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(1));
        codec.field(self.error_code);
        codec.field(self.groups);
    }
};

}  // namespace brokerscope::core
