#pragma once
// TxnOffsetCommit: offsets that count only if the producer's transaction commits. From version 3
// on, it names the consumer's generation, so that the group can fence it (KIP-447).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct TxnOffsetCommitRequest {
    static constexpr ApiKey api = ApiKey::txn_offset_commit;
    using Response = struct TxnOffsetCommitResponse;

    struct Partition {
        std::int32_t partition_index = 0;
        std::int64_t committed_offset = 0;
        std::int32_t committed_leader_epoch = -1;
        std::optional<std::string> committed_metadata;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.committed_offset);
            codec.field(self.committed_leader_epoch, since(2));
            codec.field(self.committed_metadata);
        }
    };

    struct Topic {
        std::string name;
        Uuid topic_id = {};
        std::vector<Partition> partitions;

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(5));
            codec.field(self.topic_id, since(6));
            codec.field(self.partitions);
        }
    };

    std::string transactional_id;
    std::string group_id;
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    std::int32_t generation_id = -1;
    std::string member_id;
    std::optional<std::string> group_instance_id;
    std::vector<Topic> topics;

    bool operator==(const TxnOffsetCommitRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.transactional_id);
        codec.field(self.group_id);
        codec.field(self.producer_id);
        codec.field(self.producer_epoch);
        codec.field(self.generation_id, since(3));
        codec.field(self.member_id, since(3));
        codec.field(self.group_instance_id, since(3));
        codec.field(self.topics);
    }
};

struct TxnOffsetCommitResponse {
    static constexpr ApiKey api = ApiKey::txn_offset_commit;

    struct Topic {
        std::string name;
        Uuid topic_id = {};
        std::vector<PartitionError> partitions;

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, until(5));
            codec.field(self.topic_id, since(6));
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<Topic> topics;

    bool operator==(const TxnOffsetCommitResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.topics);
    }
};

}  // namespace brokerscope::core
