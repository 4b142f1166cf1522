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
        WIRE_FIELDS(SnapshotId,
            (std::int64_t, end_offset)
            (std::int32_t, epoch)
        )
    };

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (std::int32_t, current_leader_epoch)
            (SnapshotId, snapshot_id)
            (std::int64_t, position)
            (Uuid, replica_directory_id, tagged(0, since(1)))
        )
    };

    WIRE_FIELDS(FetchSnapshotRequest,
        (std::optional<std::string>, cluster_id, tagged(0))
        (std::int32_t, replica_id, every, -1)
        (std::int32_t, max_bytes, every, INT32_MAX)
        (std::vector<QuorumTopic<PartitionData>>, topics)
    )
};

struct FetchSnapshotResponse {
    static constexpr ApiKey api = ApiKey::fetch_snapshot;

    using SnapshotId = FetchSnapshotRequest::SnapshotId;

    struct CurrentLeader {
        WIRE_FIELDS(CurrentLeader,
            (std::int32_t, leader_id)
            (std::int32_t, leader_epoch)
        )
    };

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
            (SnapshotId, snapshot_id)
            (CurrentLeader, current_leader, tagged(0))
            (std::int64_t, size)
            (std::int64_t, position)
            (SharedBytes, unaligned_records)
        )
    };

    WIRE_FIELDS(FetchSnapshotResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::vector<QuorumTopic<PartitionData>>, topics)
        (std::vector<QuorumNodeEndpoint>, node_endpoints, tagged(0, since(1)))
    )
};

}  // namespace brokerscope::core
