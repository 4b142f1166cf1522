#pragma once
// The records of `__consumer_offsets` that store share groups. See group_records.h.

#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

struct ShareGroupMemberMetadataKey {
    static constexpr std::int16_t record_type = 10;

    WIRE_FIELDS(ShareGroupMemberMetadataKey,
        (std::string, group_id)
        (std::string, member_id)
    )
};

struct ShareGroupMemberMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ShareGroupMemberMetadataValue,
        (std::optional<std::string>, rack_id)
        (std::string, client_id)
        (std::string, client_host)
        (std::vector<std::string>, subscribed_topic_names)
    )
};

struct ShareGroupMetadataKey {
    static constexpr std::int16_t record_type = 11;

    WIRE_FIELDS(ShareGroupMetadataKey,
        (std::string, group_id)
    )
};

struct ShareGroupMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ShareGroupMetadataValue,
        (std::int32_t, epoch)
        (std::int64_t, metadata_hash)
    )
};

struct ShareGroupTargetAssignmentMetadataKey {
    static constexpr std::int16_t record_type = 12;

    WIRE_FIELDS(ShareGroupTargetAssignmentMetadataKey,
        (std::string, group_id)
    )
};

struct ShareGroupTargetAssignmentMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ShareGroupTargetAssignmentMetadataValue,
        (std::int32_t, assignment_epoch)
        (std::int64_t, assignment_timestamp, tagged(0))
    )
};

struct ShareGroupTargetAssignmentMemberKey {
    static constexpr std::int16_t record_type = 13;

    WIRE_FIELDS(ShareGroupTargetAssignmentMemberKey,
        (std::string, group_id)
        (std::string, member_id)
    )
};

struct ShareGroupTargetAssignmentMemberValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ShareGroupTargetAssignmentMemberValue,
        (ShareAssignment, topic_partitions)
    )
};

struct ShareGroupCurrentMemberAssignmentKey {
    static constexpr std::int16_t record_type = 14;

    WIRE_FIELDS(ShareGroupCurrentMemberAssignmentKey,
        (std::string, group_id)
        (std::string, member_id)
    )
};

struct ShareGroupCurrentMemberAssignmentValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    WIRE_FIELDS(ShareGroupCurrentMemberAssignmentValue,
        (std::int32_t, member_epoch)
        (std::int32_t, previous_member_epoch)
        (std::int8_t, state)
        (ShareAssignment, assigned_partitions)
    )
};

struct ShareGroupStatePartitionMetadataKey {
    static constexpr std::int16_t record_type = 15;

    WIRE_FIELDS(ShareGroupStatePartitionMetadataKey,
        (std::string, group_id)
    )
};

struct ShareGroupStatePartitionMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    struct TopicInfo {
        WIRE_FIELDS(TopicInfo,
            (Uuid, topic_id)
            (std::string, topic_name)
        )
    };

    WIRE_FIELDS(ShareGroupStatePartitionMetadataValue,
        (std::vector<NamedShareTopic>, initializing_topics)
        (std::vector<NamedShareTopic>, initialized_topics)
        (std::vector<TopicInfo>, deleting_topics)
    )
};

}  // namespace brokerscope::core
