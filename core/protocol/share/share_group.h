#pragma once
// ShareGroupHeartbeat and ShareGroupDescribe: the members of a share group.

#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// A null field has not changed since the last heartbeat.
struct ShareGroupHeartbeatRequest {
    static constexpr ApiKey api = ApiKey::share_group_heartbeat;
    using Response = struct ShareGroupHeartbeatResponse;

    WIRE_FIELDS(ShareGroupHeartbeatRequest,
        (std::string, group_id)
        (std::string, member_id)
        (std::int32_t, member_epoch)
        (std::optional<std::string>, rack_id)
        (std::optional<std::vector<std::string>>, subscribed_topic_names)
    )
};

struct ShareGroupHeartbeatResponse {
    static constexpr ApiKey api = ApiKey::share_group_heartbeat;

    struct Assignment {
        WIRE_FIELDS(Assignment,
            (ShareAssignment, topic_partitions)
        )
    };

    WIRE_FIELDS(ShareGroupHeartbeatResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::optional<std::string>, member_id)
        (std::int32_t, member_epoch)
        (std::int32_t, heartbeat_interval_ms)
        (std::optional<Assignment>, assignment)
    )
};

struct ShareGroupDescribeRequest {
    static constexpr ApiKey api = ApiKey::share_group_describe;
    using Response = struct ShareGroupDescribeResponse;

    WIRE_FIELDS(ShareGroupDescribeRequest,
        (std::vector<std::string>, group_ids)
        (bool, include_authorized_operations)
    )
};

struct ShareGroupDescribeResponse {
    static constexpr ApiKey api = ApiKey::share_group_describe;

    struct Assignment {
        WIRE_FIELDS(Assignment,
            (std::vector<NamedShareTopic>, topic_partitions)
        )
    };

    struct Member {
        WIRE_FIELDS(Member,
            (std::string, member_id)
            (std::optional<std::string>, rack_id)
            (std::int32_t, member_epoch)
            (std::string, client_id)
            (std::string, client_host)
            (std::vector<std::string>, subscribed_topic_names)
            (Assignment, assignment)
        )
    };

    struct DescribedGroup {
        WIRE_FIELDS(DescribedGroup,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::string, group_id, FROM_REQUEST(group_id))
            (std::string, group_state)
            (std::int32_t, group_epoch)
            (std::int32_t, assignment_epoch)
            (std::string, assignor_name)
            (std::vector<Member>, members)
            (std::int32_t, authorized_operations, every, INT32_MIN)
        )
    };

    WIRE_FIELDS(ShareGroupDescribeResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DescribedGroup>, groups, FROM_REQUEST(group_ids))
    )
};

}  // namespace brokerscope::core
