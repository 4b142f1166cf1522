#pragma once
// OffsetCommit: a group's next offset to read in each partition, kept by its coordinator.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct OffsetCommitRequest {
    static constexpr ApiKey api = ApiKey::offset_commit;
    using Response = struct OffsetCommitResponse;

    struct OffsetCommitRequestTopic {
        struct OffsetCommitRequestPartition {
            std::int32_t partition_index = 0;
            std::int64_t committed_offset = 0;
            std::int32_t committed_leader_epoch = -1;
            std::optional<std::string> committed_metadata;

            bool operator==(const OffsetCommitRequestPartition&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.partition_index);
                codec.field(self.committed_offset);
                codec.field(self.committed_leader_epoch, since(6));
                codec.field(self.committed_metadata);
            }
        };

        std::string name;
        std::vector<OffsetCommitRequestPartition> partitions;
        Uuid topic_id = {};

        bool operator==(const OffsetCommitRequestTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9));
            codec.field(self.topic_id, since(10));
            codec.field(self.partitions);
        }
    };

    std::string group_id;
    std::int32_t generation_id_or_member_epoch = -1;  ///< -1: not by a member
    std::string member_id;
    std::optional<std::string> group_instance_id;
    std::int64_t retention_time_ms = -1;
    std::vector<OffsetCommitRequestTopic> topics;

    bool operator==(const OffsetCommitRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.generation_id_or_member_epoch);
        codec.field(self.member_id);
        codec.field(self.group_instance_id, since(7));
        codec.field(self.retention_time_ms, until(4));
        codec.field(self.topics);
    }
};

struct OffsetCommitResponse {
    static constexpr ApiKey api = ApiKey::offset_commit;

    struct OffsetCommitResponseTopic {
        struct OffsetCommitResponsePartition {
            std::int32_t partition_index = 0;
            ErrorCode error_code = ErrorCode::none;

            bool operator==(const OffsetCommitResponsePartition&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.partition_index);
                codec.field(self.error_code);
            }
        };

        std::string name;
        std::vector<OffsetCommitResponsePartition> partitions;
        Uuid topic_id = {};

        bool operator==(const OffsetCommitResponseTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9));
            codec.field(self.topic_id, since(10));
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<OffsetCommitResponseTopic> topics;

    bool operator==(const OffsetCommitResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(3));
        codec.field(self.topics);
    }
};

}  // namespace brokerscope::core
