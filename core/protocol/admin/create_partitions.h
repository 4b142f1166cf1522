#pragma once
// CreatePartitions: more partitions for topics that exist (KIP-195).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct CreatePartitionsRequest {
    static constexpr ApiKey api = ApiKey::create_partitions;
    using Response = struct CreatePartitionsResponse;

    struct CreatePartitionsAssignment {
        std::vector<std::int32_t> broker_ids;

        bool operator==(const CreatePartitionsAssignment&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.broker_ids); }
    };

    struct CreatePartitionsTopic {
        std::string name;
        std::int32_t count = 0;  ///< how many it has afterwards
        /// Replicas of each new partition; null: the controller places them.
        std::optional<std::vector<CreatePartitionsAssignment>> assignments;

        bool operator==(const CreatePartitionsTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.count);
            codec.field(self.assignments);
        }
    };

    std::vector<CreatePartitionsTopic> topics;
    std::int32_t timeout_ms = 60000;
    bool validate_only = false;

    bool operator==(const CreatePartitionsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topics);
        codec.field(self.timeout_ms);
        codec.field(self.validate_only);
    }
};

struct CreatePartitionsResponse {
    static constexpr ApiKey api = ApiKey::create_partitions;

    struct CreatePartitionsTopicResult {
        std::string name;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;

        bool operator==(const CreatePartitionsTopicResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<CreatePartitionsTopicResult> results;

    bool operator==(const CreatePartitionsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
