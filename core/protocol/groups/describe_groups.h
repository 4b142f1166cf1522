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

    std::vector<std::string> groups;
    bool include_authorized_operations = false;

    bool operator==(const DescribeGroupsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.groups);
        codec.field(self.include_authorized_operations, since(3));
    }
};

struct DescribeGroupsResponse {
    static constexpr ApiKey api = ApiKey::describe_groups;

    struct DescribedGroup {
        struct DescribedGroupMember {
            std::string member_id;
            std::optional<std::string> group_instance_id;
            std::string client_id;
            std::string client_host;
            SharedBytes member_metadata;  ///< of the protocol that the group chose
            SharedBytes member_assignment;

            bool operator==(const DescribedGroupMember&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.member_id);
                codec.field(self.group_instance_id, since(4));
                codec.field(self.client_id);
                codec.field(self.client_host);
                codec.field(self.member_metadata);
                codec.field(self.member_assignment);
            }
        };

        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::string group_id;
        std::string group_state;
        std::string protocol_type;
        std::string protocol_data;
        std::vector<DescribedGroupMember> members;
        std::int32_t authorized_operations = INT32_MIN;

        bool operator==(const DescribedGroup&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message, since(6));
            codec.field(self.group_id);
            codec.field(self.group_state);
            codec.field(self.protocol_type);
            codec.field(self.protocol_data);
            codec.field(self.members);
            codec.field(self.authorized_operations, since(3));
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DescribedGroup> groups;

    bool operator==(const DescribeGroupsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(1));
        codec.field(self.groups);
    }
};

}  // namespace brokerscope::core
