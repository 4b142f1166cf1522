#pragma once
// The requests that describe, alter and delete the start offsets of a share group.

#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"
#include "core/protocol/topic_partitions.h"

namespace brokerscope::core {

struct DescribeShareGroupOffsetsRequest {
    static constexpr ApiKey api = ApiKey::describe_share_group_offsets;
    using Response = struct DescribeShareGroupOffsetsResponse;

    /// Null `topics` asks for all.
    struct Group {
        std::string group_id = {};
        std::optional<std::vector<NamedPartitions>> topics = {};

        bool operator==(const Group&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.group_id);
            codec.field(self.topics);
        }
    };

    std::vector<Group> groups = {};

    bool operator==(const DescribeShareGroupOffsetsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.groups); }
};

struct DescribeShareGroupOffsetsResponse {
    static constexpr ApiKey api = ApiKey::describe_share_group_offsets;

    struct Partition {
        std::int32_t partition_index = 0;
        std::int64_t start_offset = 0;
        std::int32_t leader_epoch = 0;
        std::int64_t lag = -1;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.start_offset);
            codec.field(self.leader_epoch);
            codec.field(self.lag, since(1));
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    struct Topic {
        std::string name = {};
        Uuid topic_id = {};
        std::vector<Partition> partitions = {};

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.topic_id);
            codec.field(self.partitions);
        }
    };

    struct Group {
        std::string group_id = {};
        std::vector<Topic> topics = {};
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};

        bool operator==(const Group&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.group_id);
            codec.field(self.topics);
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<Group> groups = {};

    bool operator==(const DescribeShareGroupOffsetsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.groups);
    }
};

struct AlterShareGroupOffsetsRequest {
    static constexpr ApiKey api = ApiKey::alter_share_group_offsets;
    using Response = struct AlterShareGroupOffsetsResponse;

    struct Partition {
        std::int32_t partition_index = 0;
        std::int64_t start_offset = 0;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.start_offset);
        }
    };

    struct Topic {
        std::string name = {};
        std::vector<Partition> partitions = {};

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::string group_id = {};
    std::vector<Topic> topics = {};

    bool operator==(const AlterShareGroupOffsetsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct AlterShareGroupOffsetsResponse {
    static constexpr ApiKey api = ApiKey::alter_share_group_offsets;

    struct Topic {
        std::string name = {};
        Uuid topic_id = {};
        std::vector<SharePartitionResult> partitions = {};

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.topic_id);
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message = {};
    std::vector<Topic> responses = {};

    bool operator==(const AlterShareGroupOffsetsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.responses);
    }
};

struct DeleteShareGroupOffsetsRequest {
    static constexpr ApiKey api = ApiKey::delete_share_group_offsets;
    using Response = struct DeleteShareGroupOffsetsResponse;

    struct Topic {
        std::string name = {};

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.name); }
    };

    std::string group_id = {};
    std::vector<Topic> topics = {};

    bool operator==(const DeleteShareGroupOffsetsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct DeleteShareGroupOffsetsResponse {
    static constexpr ApiKey api = ApiKey::delete_share_group_offsets;

    struct Topic {
        std::string name = {};
        Uuid topic_id = {};
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.topic_id);
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message = {};
    std::vector<Topic> responses = {};

    bool operator==(const DeleteShareGroupOffsetsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.responses);
    }
};

}  // namespace brokerscope::core
