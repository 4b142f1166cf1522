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
            WIRE_FIELDS(OffsetCommitRequestPartition,
                (std::int32_t, partition_index)
                (std::int64_t, committed_offset)
                (std::int32_t, committed_leader_epoch, since(6), -1)
                (std::optional<std::string>, committed_metadata)
            )
        };

        // Not WIRE_FIELDS: programs initialize these members by position, in this order.
        std::string name = {};
        std::vector<OffsetCommitRequestPartition> partitions = {};
        Uuid topic_id = {};

        static constexpr bool has_wire_fields = true;
        bool operator==(const OffsetCommitRequestTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9));
            codec.field(self.topic_id, since(10));
            codec.field(self.partitions);
        }
    };

    WIRE_FIELDS(OffsetCommitRequest,
        (std::string, group_id)
        (std::int32_t, generation_id_or_member_epoch, every, -1)  ///< -1: not by a member
        (std::string, member_id)
        (std::optional<std::string>, group_instance_id, since(7))
        (std::int64_t, retention_time_ms, until(4), -1)
        (std::vector<OffsetCommitRequestTopic>, topics)
    )
};

struct OffsetCommitResponse {
    static constexpr ApiKey api = ApiKey::offset_commit;

    struct OffsetCommitResponseTopic {
        struct OffsetCommitResponsePartition {
            WIRE_FIELDS(OffsetCommitResponsePartition,
                (std::int32_t, partition_index, FROM_REQUEST(partition_index))
                (ErrorCode, error_code)
            )
        };

        // Not WIRE_FIELDS: programs initialize these members by position, in this order.
        std::string name = {};
        std::vector<OffsetCommitResponsePartition> partitions = {};
        Uuid topic_id = {};

        static constexpr bool has_wire_fields = true;
        bool operator==(const OffsetCommitResponseTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(9) | FROM_REQUEST(name));
            codec.field(self.topic_id, since(10) | FROM_REQUEST(topic_id));
            codec.field(self.partitions, FROM_REQUEST(partitions));
        }
    };

    WIRE_FIELDS(OffsetCommitResponse,
        (std::int32_t, throttle_time_ms, since(3))
        (std::vector<OffsetCommitResponseTopic>, topics, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
