#pragma once
// AlterPartitionReassignments: move partitions to other brokers, or cancel a move (KIP-455).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct AlterPartitionReassignmentsRequest {
    static constexpr ApiKey api = ApiKey::alter_partition_reassignments;
    using Response = struct AlterPartitionReassignmentsResponse;

    struct ReassignablePartition {
        std::int32_t partition_index = 0;
        std::optional<std::vector<std::int32_t>> replicas;  ///< null: cancel

        bool operator==(const ReassignablePartition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.replicas);
        }
    };

    struct ReassignableTopic {
        std::string name;
        std::vector<ReassignablePartition> partitions;

        bool operator==(const ReassignableTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::int32_t timeout_ms = 60000;
    bool allow_replication_factor_change = true;
    std::vector<ReassignableTopic> topics;

    bool operator==(const AlterPartitionReassignmentsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.timeout_ms);
        codec.field(self.allow_replication_factor_change, since(1));
        codec.field(self.topics);
    }
};

struct AlterPartitionReassignmentsResponse {
    static constexpr ApiKey api = ApiKey::alter_partition_reassignments;

    struct ReassignablePartitionResponse {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;

        bool operator==(const ReassignablePartitionResponse&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    struct ReassignableTopicResponse {
        std::string name;
        std::vector<ReassignablePartitionResponse> partitions;

        bool operator==(const ReassignableTopicResponse&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    bool allow_replication_factor_change = true;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::vector<ReassignableTopicResponse> responses;

    bool operator==(const AlterPartitionReassignmentsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.allow_replication_factor_change, since(1));
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.responses);
    }
};

}  // namespace brokerscope::core
