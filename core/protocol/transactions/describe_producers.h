#pragma once
// DescribeProducers: the producer state of partitions, including open transactions (KIP-664).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeProducersRequest {
    static constexpr ApiKey api = ApiKey::describe_producers;
    using Response = struct DescribeProducersResponse;

    std::vector<NamedPartitions> topics;

    bool operator==(const DescribeProducersRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.topics); }
};

struct DescribeProducersResponse {
    static constexpr ApiKey api = ApiKey::describe_producers;

    struct Producer {
        std::int64_t producer_id = 0;
        std::int32_t producer_epoch = 0;
        std::int32_t last_sequence = -1;
        std::int64_t last_timestamp = -1;
        std::int32_t coordinator_epoch = 0;
        std::int64_t current_txn_start_offset = -1;

        bool operator==(const Producer&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.producer_id);
            codec.field(self.producer_epoch);
            codec.field(self.last_sequence);
            codec.field(self.last_timestamp);
            codec.field(self.coordinator_epoch);
            codec.field(self.current_txn_start_offset);
        }
    };

    struct Partition {
        std::int32_t partition_index = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::vector<Producer> active_producers;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition_index);
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.active_producers);
        }
    };

    struct Topic {
        std::string name;
        std::vector<Partition> partitions;

        bool operator==(const Topic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.partitions);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<Topic> topics;

    bool operator==(const DescribeProducersResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.topics);
    }
};

}  // namespace brokerscope::core
