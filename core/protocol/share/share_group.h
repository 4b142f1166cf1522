#pragma once
// ShareGroupHeartbeat and ShareGroupDescribe: the members of a share group.

#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// A null field has not changed since the last heartbeat.
struct ShareGroupHeartbeatRequest {
    static constexpr ApiKey api = ApiKey::share_group_heartbeat;
    using Response = struct ShareGroupHeartbeatResponse;

    std::string group_id = {};
    std::string member_id = {};
    std::int32_t member_epoch = 0;
    std::optional<std::string> rack_id = {};
    std::optional<std::vector<std::string>> subscribed_topic_names = {};

    bool operator==(const ShareGroupHeartbeatRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
        codec.field(self.member_epoch);
        codec.field(self.rack_id);
        codec.field(self.subscribed_topic_names);
    }
};

struct ShareGroupHeartbeatResponse {
    static constexpr ApiKey api = ApiKey::share_group_heartbeat;

    struct Assignment {
        ShareAssignment topic_partitions;

        bool operator==(const Assignment&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.topic_partitions); }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message = {};
    std::optional<std::string> member_id = {};
    std::int32_t member_epoch = 0;
    std::int32_t heartbeat_interval_ms = 0;
    std::optional<Assignment> assignment = {};

    bool operator==(const ShareGroupHeartbeatResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.member_id);
        codec.field(self.member_epoch);
        codec.field(self.heartbeat_interval_ms);
        codec.field(self.assignment);
    }
};

struct ShareGroupDescribeRequest {
    static constexpr ApiKey api = ApiKey::share_group_describe;
    using Response = struct ShareGroupDescribeResponse;

    std::vector<std::string> group_ids = {};
    bool include_authorized_operations = false;

    bool operator==(const ShareGroupDescribeRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_ids);
        codec.field(self.include_authorized_operations);
    }
};

struct ShareGroupDescribeResponse {
    static constexpr ApiKey api = ApiKey::share_group_describe;

    struct Assignment {
        std::vector<NamedShareTopic> topic_partitions = {};

        bool operator==(const Assignment&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.topic_partitions); }
    };

    struct Member {
        std::string member_id = {};
        std::optional<std::string> rack_id = {};
        std::int32_t member_epoch = 0;
        std::string client_id = {};
        std::string client_host = {};
        std::vector<std::string> subscribed_topic_names = {};
        Assignment assignment = {};

        bool operator==(const Member&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.member_id);
            codec.field(self.rack_id);
            codec.field(self.member_epoch);
            codec.field(self.client_id);
            codec.field(self.client_host);
            codec.field(self.subscribed_topic_names);
            codec.field(self.assignment);
        }
    };

    struct DescribedGroup {
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};
        std::string group_id = {};
        std::string group_state = {};
        std::int32_t group_epoch = 0;
        std::int32_t assignment_epoch = 0;
        std::string assignor_name = {};
        std::vector<Member> members = {};
        std::int32_t authorized_operations = INT32_MIN;

        bool operator==(const DescribedGroup&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.group_id);
            codec.field(self.group_state);
            codec.field(self.group_epoch);
            codec.field(self.assignment_epoch);
            codec.field(self.assignor_name);
            codec.field(self.members);
            codec.field(self.authorized_operations);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DescribedGroup> groups = {};

    bool operator==(const ShareGroupDescribeResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.groups);
    }
};

}  // namespace brokerscope::core
