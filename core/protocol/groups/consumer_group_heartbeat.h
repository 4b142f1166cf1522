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
        Uuid topic_id;
        std::vector<std::int32_t> partitions;
        /// Only in the record of a member's current assignment: since when it has had each of
        /// `partitions` (KIP-1251).
        std::vector<std::int32_t> assignment_epochs = {};

        bool operator==(const TopicPartitions&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic_id);
            codec.field(self.partitions);
            codec.tagged(0, self.assignment_epochs, every);
        }
    };

    std::string group_id;
    std::string member_id;
    std::int32_t member_epoch = 0;  ///< 0 joins, -1 leaves, -2 leaves for a while (static)
    std::optional<std::string> instance_id;
    std::optional<std::string> rack_id;
    std::int32_t rebalance_timeout_ms = -1;
    std::optional<std::vector<std::string>> subscribed_topic_names;
    std::optional<std::string> subscribed_topic_regex;
    std::optional<std::string> server_assignor;
    std::optional<std::vector<TopicPartitions>> topic_partitions;  ///< what the member owns

    bool operator==(const ConsumerGroupHeartbeatRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
        codec.field(self.member_epoch);
        codec.field(self.instance_id);
        codec.field(self.rack_id);
        codec.field(self.rebalance_timeout_ms);
        codec.field(self.subscribed_topic_names);
        codec.field(self.subscribed_topic_regex, since(1));
        codec.field(self.server_assignor);
        codec.field(self.topic_partitions);
    }
};

struct ConsumerGroupHeartbeatResponse {
    static constexpr ApiKey api = ApiKey::consumer_group_heartbeat;

    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;

    struct Assignment {
        std::vector<TopicPartitions> topic_partitions;

        bool operator==(const Assignment&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.topic_partitions); }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::optional<std::string> member_id;
    std::int32_t member_epoch = 0;
    std::int32_t heartbeat_interval_ms = 0;
    std::optional<Assignment> assignment;

    bool operator==(const ConsumerGroupHeartbeatResponse&) const = default;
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

}  // namespace brokerscope::core
