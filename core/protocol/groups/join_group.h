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
        std::string name;
        SharedBytes metadata;  ///< consumers: a subscription (consumer_protocol.h)

        bool operator==(const JoinGroupRequestProtocol&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.metadata);
        }
    };

    std::string group_id;
    std::int32_t session_timeout_ms = 0;
    std::int32_t rebalance_timeout_ms = -1;  ///< -1 in version 0: the session's
    std::string member_id;                   ///< empty: to be given by the coordinator
    std::optional<std::string> group_instance_id;
    std::string protocol_type;
    std::vector<JoinGroupRequestProtocol> protocols;
    std::optional<std::string> reason;

    bool operator==(const JoinGroupRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.session_timeout_ms);
        codec.field(self.rebalance_timeout_ms, since(1));
        codec.field(self.member_id);
        codec.field(self.group_instance_id, since(5));
        codec.field(self.protocol_type);
        codec.field(self.protocols);
        codec.field(self.reason, since(8));
    }
};

struct JoinGroupResponse {
    static constexpr ApiKey api = ApiKey::join_group;

    struct JoinGroupResponseMember {
        std::string member_id;
        std::optional<std::string> group_instance_id;
        SharedBytes metadata;  ///< consumers: a subscription (consumer_protocol.h)

        bool operator==(const JoinGroupResponseMember&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.member_id);
            codec.field(self.group_instance_id, since(5));
            codec.field(self.metadata);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::int32_t generation_id = -1;
    std::optional<std::string> protocol_type;
    std::optional<std::string> protocol_name = "";  ///< never null before version 7
    std::string leader;
    bool skip_assignment = false;  ///< the assignment stands (KIP-814)
    std::string member_id;
    std::vector<JoinGroupResponseMember> members;

    bool operator==(const JoinGroupResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(2));
        codec.field(self.error_code);
        codec.field(self.generation_id);
        codec.field(self.protocol_type, since(7));
        codec.field(self.protocol_name, every.nullable_since(7));
        codec.field(self.leader);
        codec.field(self.skip_assignment, since(9));
        codec.field(self.member_id);
        codec.field(self.members);
    }
};

}  // namespace brokerscope::core
