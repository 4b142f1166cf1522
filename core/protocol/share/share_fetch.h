#pragma once
// ShareFetch and ShareAcknowledge: a member acquires records from a leader, and acknowledges them.

#include "core/protocol/current_leader.h"
#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

/// Has one AcknowledgeType for all offsets, or one for each.
struct AcknowledgementBatch {
    std::int64_t first_offset = 0;
    std::int64_t last_offset = 0;
    std::vector<std::int8_t> acknowledge_types = {};

    bool operator==(const AcknowledgementBatch&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.first_offset);
        codec.field(self.last_offset);
        codec.field(self.acknowledge_types);
    }
};

struct AcknowledgedPartition {
    std::int32_t partition_index = 0;
    std::vector<AcknowledgementBatch> acknowledgement_batches = {};

    bool operator==(const AcknowledgedPartition&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.partition_index);
        codec.field(self.acknowledgement_batches);
    }
};

struct AcquiredRecords {
    std::int64_t first_offset = 0;
    std::int64_t last_offset = 0;
    std::int16_t delivery_count = 0;

    bool operator==(const AcquiredRecords&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.first_offset);
        codec.field(self.last_offset);
        codec.field(self.delivery_count);
    }
};

struct ShareFetchRequest {
    static constexpr ApiKey api = ApiKey::share_fetch;
    using Response = struct ShareFetchResponse;

    std::optional<std::string> group_id = {};
    std::optional<std::string> member_id = {};
    std::int32_t share_session_epoch = 0;
    std::int32_t max_wait_ms = 0;
    std::int32_t min_bytes = 0;
    std::int32_t max_bytes = INT32_MAX;
    std::int32_t max_records = 0;
    std::int32_t batch_size = 0;
    std::int8_t share_acquire_mode = 0;
    bool is_renew_ack = false;
    std::vector<ShareTopic<AcknowledgedPartition>> topics = {};
    ShareAssignment forgotten_topics_data = {};

    bool operator==(const ShareFetchRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
        codec.field(self.share_session_epoch);
        codec.field(self.max_wait_ms);
        codec.field(self.min_bytes);
        codec.field(self.max_bytes);
        codec.field(self.max_records);
        codec.field(self.batch_size);
        codec.field(self.share_acquire_mode, since(2));
        codec.field(self.is_renew_ack, since(2));
        codec.field(self.topics);
        codec.field(self.forgotten_topics_data);
    }
};

struct ShareFetchResponse {
    static constexpr ApiKey api = ApiKey::share_fetch;

    /// `records` has whole batches, of which only `acquired_records` are for this member.
    struct Partition {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};
        ErrorCode acknowledge_error_code = ErrorCode::none;
        std::optional<std::string> acknowledge_error_message = {};
        LeaderIdAndEpoch current_leader = {0, 0};
        SharedBytes records = {};
        std::vector<AcquiredRecords> acquired_records = {};

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.acknowledge_error_code);
            codec.field(self.acknowledge_error_message);
            codec.field(self.current_leader);
            codec.field(self.records);
            codec.field(self.acquired_records);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message = {};
    std::int32_t acquisition_lock_timeout_ms = 0;
    std::vector<ShareTopic<Partition>> responses = {};
    std::vector<NodeEndpoint> node_endpoints = {};

    bool operator==(const ShareFetchResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.acquisition_lock_timeout_ms);
        codec.field(self.responses);
        codec.field(self.node_endpoints);
    }
};

struct ShareAcknowledgeRequest {
    static constexpr ApiKey api = ApiKey::share_acknowledge;
    using Response = struct ShareAcknowledgeResponse;

    std::optional<std::string> group_id = {};
    std::optional<std::string> member_id = {};
    std::int32_t share_session_epoch = 0;
    bool is_renew_ack = false;
    std::vector<ShareTopic<AcknowledgedPartition>> topics = {};

    bool operator==(const ShareAcknowledgeRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.member_id);
        codec.field(self.share_session_epoch);
        codec.field(self.is_renew_ack, since(2));
        codec.field(self.topics);
    }
};

struct ShareAcknowledgeResponse {
    static constexpr ApiKey api = ApiKey::share_acknowledge;

    struct Partition {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};
        LeaderIdAndEpoch current_leader = {0, 0};

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.current_leader);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message = {};
    std::int32_t acquisition_lock_timeout_ms = 0;
    std::vector<ShareTopic<Partition>> responses = {};
    std::vector<NodeEndpoint> node_endpoints = {};

    bool operator==(const ShareAcknowledgeResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.acquisition_lock_timeout_ms, since(2));
        codec.field(self.responses);
        codec.field(self.node_endpoints);
    }
};

}  // namespace brokerscope::core
