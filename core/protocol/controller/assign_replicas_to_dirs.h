#pragma once
// AssignReplicasToDirs: a broker tells the controller in which log directory a replica lies
// (KIP-858).

#include "core/protocol/message.h"

#include <vector>

namespace brokerscope::core {

struct AssignReplicasToDirsRequest {
    static constexpr ApiKey api = ApiKey::assign_replicas_to_dirs;
    using Response = struct AssignReplicasToDirsResponse;

    struct PartitionData {
        std::int32_t partition_index = 0;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.partition_index); }
    };

    struct TopicData {
        Uuid topic_id;
        std::vector<PartitionData> partitions;

        bool operator==(const TopicData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic_id);
            codec.field(self.partitions);
        }
    };

    struct DirectoryData {
        Uuid id;
        std::vector<TopicData> topics;

        bool operator==(const DirectoryData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.id);
            codec.field(self.topics);
        }
    };

    std::int32_t broker_id = 0;
    std::int64_t broker_epoch = -1;
    std::vector<DirectoryData> directories;

    bool operator==(const AssignReplicasToDirsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.broker_id);
        codec.field(self.broker_epoch);
        codec.field(self.directories);
    }
};

struct AssignReplicasToDirsResponse {
    static constexpr ApiKey api = ApiKey::assign_replicas_to_dirs;

    struct PartitionData {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
        }
    };

    struct TopicData {
        Uuid topic_id;
        std::vector<PartitionData> partitions;

        bool operator==(const TopicData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic_id);
            codec.field(self.partitions);
        }
    };

    struct DirectoryData {
        Uuid id;
        std::vector<TopicData> topics;

        bool operator==(const DirectoryData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.id);
            codec.field(self.topics);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<DirectoryData> directories;

    bool operator==(const AssignReplicasToDirsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.directories);
    }
};

}  // namespace brokerscope::core
