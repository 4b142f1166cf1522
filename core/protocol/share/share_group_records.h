#pragma once
// The records of `__consumer_offsets` that store share groups. See group_records.h.

#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

struct ShareGroupMemberMetadataKey {
    static constexpr std::int16_t record_type = 10;

    std::string group_id = {};
    std::string member_id = {};

    bool operator==(const ShareGroupMemberMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
    }
};

struct ShareGroupMemberMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::optional<std::string> rack_id = {};
    std::string client_id = {};
    std::string client_host = {};
    std::vector<std::string> subscribed_topic_names = {};

    bool operator==(const ShareGroupMemberMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.rack_id);
        codec.field(self.client_id);
        codec.field(self.client_host);
        codec.field(self.subscribed_topic_names);
    }
};

struct ShareGroupMetadataKey {
    static constexpr std::int16_t record_type = 11;

    std::string group_id = {};

    bool operator==(const ShareGroupMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group_id); }
};

struct ShareGroupMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::int32_t epoch = 0;
    std::int64_t metadata_hash = 0;

    bool operator==(const ShareGroupMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.epoch);
        codec.field(self.metadata_hash);
    }
};

struct ShareGroupTargetAssignmentMetadataKey {
    static constexpr std::int16_t record_type = 12;

    std::string group_id = {};

    bool operator==(const ShareGroupTargetAssignmentMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group_id); }
};

struct ShareGroupTargetAssignmentMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::int32_t assignment_epoch = 0;
    std::int64_t assignment_timestamp = 0;

    bool operator==(const ShareGroupTargetAssignmentMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.assignment_epoch);
        codec.tagged(0, self.assignment_timestamp, every);
    }
};

struct ShareGroupTargetAssignmentMemberKey {
    static constexpr std::int16_t record_type = 13;

    std::string group_id = {};
    std::string member_id = {};

    bool operator==(const ShareGroupTargetAssignmentMemberKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
    }
};

struct ShareGroupTargetAssignmentMemberValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    ShareAssignment topic_partitions = {};

    bool operator==(const ShareGroupTargetAssignmentMemberValue&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.topic_partitions); }
};

struct ShareGroupCurrentMemberAssignmentKey {
    static constexpr std::int16_t record_type = 14;

    std::string group_id = {};
    std::string member_id = {};

    bool operator==(const ShareGroupCurrentMemberAssignmentKey&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
    }
};

struct ShareGroupCurrentMemberAssignmentValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    std::int32_t member_epoch = 0;
    std::int32_t previous_member_epoch = 0;
    std::int8_t state = 0;
    ShareAssignment assigned_partitions = {};

    bool operator==(const ShareGroupCurrentMemberAssignmentValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.member_epoch);
        codec.field(self.previous_member_epoch);
        codec.field(self.state);
        codec.field(self.assigned_partitions);
    }
};

struct ShareGroupStatePartitionMetadataKey {
    static constexpr std::int16_t record_type = 15;

    std::string group_id = {};

    bool operator==(const ShareGroupStatePartitionMetadataKey&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.group_id); }
};

struct ShareGroupStatePartitionMetadataValue {
    static constexpr std::int16_t version_max = 0;
    static constexpr std::int16_t first_flexible = 0;

    struct TopicInfo {
        Uuid topic_id = {};
        std::string topic_name = {};

        bool operator==(const TopicInfo&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic_id);
            codec.field(self.topic_name);
        }
    };

    std::vector<NamedShareTopic> initializing_topics = {};
    std::vector<NamedShareTopic> initialized_topics = {};
    std::vector<TopicInfo> deleting_topics = {};

    bool operator==(const ShareGroupStatePartitionMetadataValue&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.initializing_topics);
        codec.field(self.initialized_topics);
        codec.field(self.deleting_topics);
    }
};

}  // namespace brokerscope::core
