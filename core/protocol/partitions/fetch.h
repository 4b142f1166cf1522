#pragma once
// Fetch: records from an offset on, for consumers, followers and readers of the metadata log.
//
// A follower says who it is and which epoch its last record has; the leader answers with records,
// or with the point from which the follower's log is not the leader's (KIP-595). Topics go by name
// up to version 12 and by id from 13 on. `replica_id` is for versions up to 14, `replica_state` for
// later ones: a sender of any version sets both.

#include "core/protocol/current_leader.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct FetchRequest {
    static constexpr ApiKey api = ApiKey::fetch;
    using Response = struct FetchResponse;

    struct ReplicaState {
        WIRE_FIELDS(ReplicaState,
            (std::int32_t, replica_id, every, -1)
            (std::int64_t, replica_epoch, every, -1)
        )
    };

    struct FetchPartition {
        WIRE_FIELDS(FetchPartition,
            (std::int32_t, partition)
            (std::int32_t, current_leader_epoch, since(9), -1)
            (std::int64_t, fetch_offset)
            /// of the record before `fetch_offset`
            (std::int32_t, last_fetched_epoch, since(12), -1)
            (std::int64_t, log_start_offset, since(5), -1)
            (std::int32_t, partition_max_bytes)
            (Uuid, replica_directory_id, tagged(0, since(17)))
            /// known to the follower (KIP-1166)
            (std::int64_t, high_watermark, tagged(1, since(18)), INT64_MAX)
        )
    };

    struct FetchTopic {
        WIRE_FIELDS(FetchTopic,
            (std::string, topic, until(12))
            (Uuid, topic_id, since(13))
            (std::vector<FetchPartition>, partitions)
        )
    };

    struct ForgottenTopic {
        WIRE_FIELDS(ForgottenTopic,
            (std::string, topic, until(12))
            (Uuid, topic_id, since(13))
            (std::vector<std::int32_t>, partitions)
        )
    };

    WIRE_FIELDS(FetchRequest,
        /// asked by readers of the metadata log
        (std::optional<std::string>, cluster_id, tagged(0, since(12)))
        (std::int32_t, replica_id, until(14), -1)  ///< -1 for a consumer
        (ReplicaState, replica_state, tagged(1, since(15)))
        (std::int32_t, max_wait_ms)
        (std::int32_t, min_bytes)
        (std::int32_t, max_bytes, every, INT32_MAX)
        (std::int8_t, isolation_level)  ///< 0 read_uncommitted, 1 read_committed
        (std::int32_t, session_id, since(7))
        (std::int32_t, session_epoch, since(7), -1)
        (std::vector<FetchTopic>, topics)
        (std::vector<ForgottenTopic>, forgotten_topics_data, since(7))
        (std::string, rack_id, since(11))
    )
};

struct FetchResponse {
    static constexpr ApiKey api = ApiKey::fetch;

    struct EpochEndOffset {
        WIRE_FIELDS(EpochEndOffset,
            (std::int32_t, epoch, every, -1)
            (std::int64_t, end_offset, every, -1)
        )
    };

    struct SnapshotId {
        WIRE_FIELDS(SnapshotId,
            (std::int64_t, end_offset, every, -1)
            (std::int32_t, epoch, every, -1)
        )
    };

    struct AbortedTransaction {
        WIRE_FIELDS(AbortedTransaction,
            (std::int64_t, producer_id)
            (std::int64_t, first_offset)
        )
    };

    struct PartitionData {
        WIRE_FIELDS(PartitionData,
            (std::int32_t, partition_index, FROM_REQUEST(partition))
            (ErrorCode, error_code)
            (std::int64_t, high_watermark)
            (std::int64_t, last_stable_offset, every, -1)
            (std::int64_t, log_start_offset, since(5), -1)
            (EpochEndOffset, diverging_epoch, tagged(0, since(12)))  ///< epoch -1: the logs agree
            (LeaderIdAndEpoch, current_leader, tagged(1, since(12)))
            (SnapshotId, snapshot_id, tagged(2, since(12)))  ///< end_offset -1: none
            /// null for read_uncommitted
            (std::optional<std::vector<AbortedTransaction>>, aborted_transactions)
            (std::int32_t, preferred_read_replica, since(11), -1)
            (std::optional<SharedBytes>, records)  ///< whole batches, the last one maybe cut
        )
    };

    struct FetchableTopicResponse {
        WIRE_FIELDS(FetchableTopicResponse,
            (std::string, topic, until(12) | FROM_REQUEST(topic))
            (Uuid, topic_id, since(13) | FROM_REQUEST(topic_id))
            (std::vector<PartitionData>, partitions, FROM_REQUEST(partitions))
        )
    };

    WIRE_FIELDS(FetchResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code, since(7))
        (std::int32_t, session_id, since(7))
        (std::vector<FetchableTopicResponse>, responses, FROM_REQUEST(topics))
        (std::vector<NodeEndpoint>, node_endpoints, tagged(0, since(16)))
    )
};

}  // namespace brokerscope::core
