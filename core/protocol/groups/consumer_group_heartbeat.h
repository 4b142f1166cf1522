#pragma once
// ConsumerGroupHeartbeat: the one request of members in the protocol of KIP-848. It joins, says
// what is subscribed and owned, and leaves; the answer says what the member is to have now.
//
// A field that is null (or -1) has not changed since the member's last heartbeat.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ConsumerGroupHeartbeatRequest {
    static constexpr ApiKey api = ApiKey::consumer_group_heartbeat;
    using Response = struct ConsumerGroupHeartbeatResponse;

    struct TopicPartitions {
        WIRE_FIELDS(TopicPartitions,
            (Uuid, topic_id)
            (std::vector<std::int32_t>, partitions)
            /// Only in the record of a member's current assignment: since when it has had each of
            /// `partitions` (KIP-1251).
            (std::vector<std::int32_t>, assignment_epochs, tagged(0))
        )
    };

    WIRE_FIELDS(ConsumerGroupHeartbeatRequest,
        (std::string, group_id)
        (std::string, member_id)
        (std::int32_t, member_epoch)  ///< 0 joins, -1 leaves, -2 leaves for a while (static)
        (std::optional<std::string>, instance_id)
        (std::optional<std::string>, rack_id)
        (std::int32_t, rebalance_timeout_ms, every, -1)
        (std::optional<std::vector<std::string>>, subscribed_topic_names)
        (std::optional<std::string>, subscribed_topic_regex, since(1))
        (std::optional<std::string>, server_assignor)
        (std::optional<std::vector<TopicPartitions>>, topic_partitions)  ///< what the member owns
    )
};

struct ConsumerGroupHeartbeatResponse {
    static constexpr ApiKey api = ApiKey::consumer_group_heartbeat;

    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;

    struct Assignment {
        WIRE_FIELDS(Assignment,
            (std::vector<TopicPartitions>, topic_partitions)
        )
    };

    WIRE_FIELDS(ConsumerGroupHeartbeatResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::optional<std::string>, member_id)
        (std::int32_t, member_epoch)
        (std::int32_t, heartbeat_interval_ms)
        (std::optional<Assignment>, assignment)
    )
};

}  // namespace brokerscope::core
