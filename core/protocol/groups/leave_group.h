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
        std::string member_id;
        std::optional<std::string> group_instance_id;
        std::optional<std::string> reason;

        bool operator==(const MemberIdentity&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.member_id);
            codec.field(self.group_instance_id);
            codec.field(self.reason, since(5));
        }
    };

    std::string group_id;
    std::string member_id;  ///< until version 2
    std::vector<MemberIdentity> members;

    bool operator==(const LeaveGroupRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id, until(2));
        codec.field(self.members, since(3));
    }
};

struct LeaveGroupResponse {
    static constexpr ApiKey api = ApiKey::leave_group;

    struct MemberResponse {
        std::string member_id;
        std::optional<std::string> group_instance_id;
        ErrorCode error_code = ErrorCode::none;

        bool operator==(const MemberResponse&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.member_id);
            codec.field(self.group_instance_id);
            codec.field(self.error_code);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<MemberResponse> members;

    bool operator==(const LeaveGroupResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(1));
        codec.field(self.error_code);
        codec.field(self.members, since(3));
    }
};

}  // namespace brokerscope::core
