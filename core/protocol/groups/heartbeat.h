#pragma once
// Heartbeat: a member of a group lives, and learns by an error that the group is to be formed anew.

#include "core/protocol/message.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct HeartbeatRequest {
    static constexpr ApiKey api = ApiKey::heartbeat;
    using Response = struct HeartbeatResponse;

    std::string group_id;
    std::int32_t generation_id = 0;
    std::string member_id;
    std::optional<std::string> group_instance_id;

    bool operator==(const HeartbeatRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.generation_id);
        codec.field(self.member_id);
        codec.field(self.group_instance_id, since(3));
    }
};

struct HeartbeatResponse {
    static constexpr ApiKey api = ApiKey::heartbeat;

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;

    bool operator==(const HeartbeatResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(1));
        codec.field(self.error_code);
    }
};

}  // namespace brokerscope::core
