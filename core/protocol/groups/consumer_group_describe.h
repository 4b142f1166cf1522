#pragma once
// ConsumerGroupDescribe: what a group of the protocol of KIP-848 is made of.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ConsumerGroupDescribeRequest {
    static constexpr ApiKey api = ApiKey::consumer_group_describe;
    using Response = struct ConsumerGroupDescribeResponse;

    std::vector<std::string> group_ids;
    bool include_authorized_operations = false;

    bool operator==(const ConsumerGroupDescribeRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_ids);
        codec.field(self.include_authorized_operations);
    }
};

struct ConsumerGroupDescribeResponse {
    static constexpr ApiKey api = ApiKey::consumer_group_describe;

    struct TopicPartitions {
        Uuid topic_id;
        std::string topic_name;
        std::vector<std::int32_t> partitions;

        bool operator==(const TopicPartitions&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic_id);
            codec.field(self.topic_name);
            codec.field(self.partitions);
        }
    };

    struct Assignment {
        std::vector<TopicPartitions> topic_partitions;

        bool operator==(const Assignment&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.topic_partitions); }
    };

    struct DescribedGroup {
        struct Member {
            std::string member_id;
            std::optional<std::string> instance_id;
            std::optional<std::string> rack_id;
            std::int32_t member_epoch = 0;
            std::string client_id;
            std::string client_host;
            std::vector<std::string> subscribed_topic_names;
            std::optional<std::string> subscribed_topic_regex;
            Assignment assignment;
            Assignment target_assignment;
            std::int8_t member_type = -1;  ///< -1 unknown, 0 classic, 1 consumer

            bool operator==(const Member&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.member_id);
                codec.field(self.instance_id);
                codec.field(self.rack_id);
                codec.field(self.member_epoch);
                codec.field(self.client_id);
                codec.field(self.client_host);
                codec.field(self.subscribed_topic_names);
                codec.field(self.subscribed_topic_regex);
                codec.field(self.assignment);
                codec.field(self.target_assignment);
                codec.field(self.member_type, since(1));
            }
        };

        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::string group_id;
        std::string group_state;
        std::int32_t group_epoch = 0;
        std::int32_t assignment_epoch = 0;
        std::string assignor_name;
        std::vector<Member> members;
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
    std::vector<DescribedGroup> groups;

    bool operator==(const ConsumerGroupDescribeResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.groups);
    }
};

}  // namespace brokerscope::core
