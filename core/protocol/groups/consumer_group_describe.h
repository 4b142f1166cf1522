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

    WIRE_FIELDS(ConsumerGroupDescribeRequest,
        (std::vector<std::string>, group_ids)
        (bool, include_authorized_operations)
    )
};

struct ConsumerGroupDescribeResponse {
    static constexpr ApiKey api = ApiKey::consumer_group_describe;

    struct TopicPartitions {
        WIRE_FIELDS(TopicPartitions,
            (Uuid, topic_id)
            (std::string, topic_name)
            (std::vector<std::int32_t>, partitions)
        )
    };

    struct Assignment {
        WIRE_FIELDS(Assignment,
            (std::vector<TopicPartitions>, topic_partitions)
        )
    };

    struct DescribedGroup {
        struct Member {
            WIRE_FIELDS(Member,
                (std::string, member_id)
                (std::optional<std::string>, instance_id)
                (std::optional<std::string>, rack_id)
                (std::int32_t, member_epoch)
                (std::string, client_id)
                (std::string, client_host)
                (std::vector<std::string>, subscribed_topic_names)
                (std::optional<std::string>, subscribed_topic_regex)
                (Assignment, assignment)
                (Assignment, target_assignment)
                (std::int8_t, member_type, since(1), -1)  ///< -1 unknown, 0 classic, 1 consumer
            )
        };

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

    WIRE_FIELDS(ConsumerGroupDescribeResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DescribedGroup>, groups, FROM_REQUEST(group_ids))
    )
};

}  // namespace brokerscope::core
