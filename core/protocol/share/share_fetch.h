#pragma once
// ShareFetch and ShareAcknowledge: a member acquires records from a leader, and acknowledges them.

#include "core/protocol/current_leader.h"
#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// Has one AcknowledgeType for all offsets, or one for each.
struct AcknowledgementBatch {
    WIRE_FIELDS(AcknowledgementBatch,
        (std::int64_t, first_offset)
        (std::int64_t, last_offset)
        (std::vector<std::int8_t>, acknowledge_types)
    )
};

struct AcknowledgedPartition {
    WIRE_FIELDS(AcknowledgedPartition,
        (std::int32_t, partition_index)
        (std::vector<AcknowledgementBatch>, acknowledgement_batches)
    )
};

struct AcquiredRecords {
    WIRE_FIELDS(AcquiredRecords,
        (std::int64_t, first_offset)
        (std::int64_t, last_offset)
        (std::int16_t, delivery_count)
    )
};

struct ShareFetchRequest {
    static constexpr ApiKey api = ApiKey::share_fetch;
    using Response = struct ShareFetchResponse;

    WIRE_FIELDS(ShareFetchRequest,
        (std::optional<std::string>, group_id)
        (std::optional<std::string>, member_id)
        (std::int32_t, share_session_epoch)
        (std::int32_t, max_wait_ms)
        (std::int32_t, min_bytes)
        (std::int32_t, max_bytes, every, INT32_MAX)
        (std::int32_t, max_records)
        (std::int32_t, batch_size)
        (std::int8_t, share_acquire_mode, since(2))
        (bool, is_renew_ack, since(2))
        (std::vector<ShareTopic<AcknowledgedPartition>>, topics)
        (ShareAssignment, forgotten_topics_data)
    )
};

struct ShareFetchResponse {
    static constexpr ApiKey api = ApiKey::share_fetch;

    /// `records` has whole batches, of which only `acquired_records` are for this member.
    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (ErrorCode, acknowledge_error_code)
            (std::optional<std::string>, acknowledge_error_message)
            (LeaderIdAndEpoch, current_leader, every, LeaderIdAndEpoch{0, 0})
            (SharedBytes, records)
            (std::vector<AcquiredRecords>, acquired_records)
        )
    };

    WIRE_FIELDS(ShareFetchResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::int32_t, acquisition_lock_timeout_ms)
        (std::vector<ShareTopic<Partition>>, responses)
        (std::vector<NodeEndpoint>, node_endpoints)
    )
};

struct ShareAcknowledgeRequest {
    static constexpr ApiKey api = ApiKey::share_acknowledge;
    using Response = struct ShareAcknowledgeResponse;

    WIRE_FIELDS(ShareAcknowledgeRequest,
        (std::optional<std::string>, group_id)
        (std::optional<std::string>, member_id)
        (std::int32_t, share_session_epoch)
        (bool, is_renew_ack, since(2))
        (std::vector<ShareTopic<AcknowledgedPartition>>, topics)
    )
};

struct ShareAcknowledgeResponse {
    static constexpr ApiKey api = ApiKey::share_acknowledge;

    struct Partition {
        WIRE_FIELDS(Partition,
            (std::int32_t, partition_index)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (LeaderIdAndEpoch, current_leader, every, LeaderIdAndEpoch{0, 0})
        )
    };

    WIRE_FIELDS(ShareAcknowledgeResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::int32_t, acquisition_lock_timeout_ms, since(2))
        (std::vector<ShareTopic<Partition>>, responses)
        (std::vector<NodeEndpoint>, node_endpoints)
    )
};

}  // namespace brokerscope::core
