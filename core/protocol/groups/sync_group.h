#pragma once
// SyncGroup: the leader hands in what each member is to have, and every member gets its own part.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct SyncGroupRequest {
    static constexpr ApiKey api = ApiKey::sync_group;
    using Response = struct SyncGroupResponse;

    struct SyncGroupRequestAssignment {
        std::string member_id;
        SharedBytes assignment;  ///< consumers: an assignment (consumer_protocol.h)

        bool operator==(const SyncGroupRequestAssignment&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.member_id);
            codec.field(self.assignment);
        }
    };

    std::string group_id;
    std::int32_t generation_id = 0;
    std::string member_id;
    std::optional<std::string> group_instance_id;
    std::optional<std::string> protocol_type;
    std::optional<std::string> protocol_name;
    std::vector<SyncGroupRequestAssignment> assignments;  ///< of the leader; others send none

    bool operator==(const SyncGroupRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.generation_id);
        codec.field(self.member_id);
        codec.field(self.group_instance_id, since(3));
        codec.field(self.protocol_type, since(5));
        codec.field(self.protocol_name, since(5));
        codec.field(self.assignments);
    }
};

struct SyncGroupResponse {
    static constexpr ApiKey api = ApiKey::sync_group;

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> protocol_type;
    std::optional<std::string> protocol_name;
    SharedBytes assignment;  ///< consumers: an assignment (consumer_protocol.h)

    bool operator==(const SyncGroupResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(1));
        codec.field(self.error_code);
        codec.field(self.protocol_type, since(5));
        codec.field(self.protocol_name, since(5));
        codec.field(self.assignment);
    }
};

}  // namespace brokerscope::core
