#pragma once
// FetchSnapshot: a range of bytes from a snapshot of the metadata log (KIP-630).

#include "core/protocol/controller/quorum_parts.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct FetchSnapshotRequest {
    static constexpr ApiKey api = ApiKey::fetch_snapshot;
    using Response = struct FetchSnapshotResponse;

    struct SnapshotId {
        std::int64_t end_offset = 0;
        std::int32_t epoch = 0;

        bool operator==(const SnapshotId&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.end_offset);
            codec.field(self.epoch);
        }
    };

    struct PartitionData {
        std::int32_t partition_index = 0;
        std::int32_t current_leader_epoch = 0;
        SnapshotId snapshot_id;
        std::int64_t position = 0;
        Uuid replica_directory_id;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.current_leader_epoch);
            codec.field(self.snapshot_id);
            codec.field(self.position);
            codec.tagged(0, self.replica_directory_id, since(1));
        }
    };

    std::optional<std::string> cluster_id;
    std::int32_t replica_id = -1;
    std::int32_t max_bytes = INT32_MAX;
    std::vector<QuorumTopic<PartitionData>> topics;

    bool operator==(const FetchSnapshotRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.replica_id);
        codec.field(self.max_bytes);
        codec.field(self.topics);
        codec.tagged(0, self.cluster_id, every);
    }
};

struct FetchSnapshotResponse {
    static constexpr ApiKey api = ApiKey::fetch_snapshot;

    using SnapshotId = FetchSnapshotRequest::SnapshotId;

    struct CurrentLeader {
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;

        bool operator==(const CurrentLeader&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.leader_id);
            codec.field(self.leader_epoch);
        }
    };

    struct PartitionData {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        SnapshotId snapshot_id;
        CurrentLeader current_leader;
        std::int64_t size = 0;
        std::int64_t position = 0;
        SharedBytes unaligned_records;

        bool operator==(const PartitionData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.snapshot_id);
            codec.field(self.size);
            codec.field(self.position);
            codec.field(self.unaligned_records);
            codec.tagged(0, self.current_leader, every);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<QuorumTopic<PartitionData>> topics;
    std::vector<QuorumNodeEndpoint> node_endpoints;

    bool operator==(const FetchSnapshotResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.topics);
        codec.tagged(0, self.node_endpoints, since(1));
    }
};

}  // namespace brokerscope::core
