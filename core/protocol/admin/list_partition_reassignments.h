#pragma once
// ListPartitionReassignments: the partitions that are being moved (KIP-455).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ListPartitionReassignmentsRequest {
    static constexpr ApiKey api = ApiKey::list_partition_reassignments;
    using Response = struct ListPartitionReassignmentsResponse;

    struct Topic {
        std::string name;
        std::vector<std::int32_t> partition_indexes;

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partition_indexes);
        }
    };

    std::int32_t timeout_ms = 60000;
    std::optional<std::vector<Topic>> topics;  ///< null: all

    bool operator==(const ListPartitionReassignmentsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.timeout_ms);
        codec.field(self.topics);
    }
};

struct ListPartitionReassignmentsResponse {
    static constexpr ApiKey api = ApiKey::list_partition_reassignments;

    struct OngoingPartition {
        std::int32_t partition_index = 0;
        std::vector<std::int32_t> replicas;
        std::vector<std::int32_t> adding_replicas;
        std::vector<std::int32_t> removing_replicas;

        bool operator==(const OngoingPartition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.replicas);
            codec.field(self.adding_replicas);
            codec.field(self.removing_replicas);
        }
    };

    struct OngoingTopic {
        std::string name;
        std::vector<OngoingPartition> partitions;

        bool operator==(const OngoingTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::vector<OngoingTopic> topics;

    bool operator==(const ListPartitionReassignmentsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.topics);
    }
};

}  // namespace brokerscope::core
