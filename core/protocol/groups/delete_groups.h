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

    std::vector<std::string> groups_names;

    bool operator==(const DeleteGroupsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.groups_names); }
};

struct DeleteGroupsResponse {
    static constexpr ApiKey api = ApiKey::delete_groups;

    struct DeletableGroupResult {
        std::string group_id;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = std::nullopt;

        bool operator==(const DeletableGroupResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.group_id);
            codec.field(self.error_code);
            codec.field(self.error_message, since(3));
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DeletableGroupResult> results;

    bool operator==(const DeleteGroupsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
