#pragma once
// DescribeTransactions: what the coordinator knows about transactional IDs (KIP-664).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeTransactionsRequest {
    static constexpr ApiKey api = ApiKey::describe_transactions;
    using Response = struct DescribeTransactionsResponse;

    std::vector<std::string> transactional_ids;

    bool operator==(const DescribeTransactionsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.transactional_ids); }
};

struct DescribeTransactionsResponse {
    static constexpr ApiKey api = ApiKey::describe_transactions;

    struct Transaction {
        ErrorCode error_code = ErrorCode::none;
        std::string transactional_id;
        std::string transaction_state;
        std::int32_t transaction_timeout_ms = 0;
        std::int64_t transaction_start_time_ms = 0;
        std::int64_t producer_id = 0;
        std::int16_t producer_epoch = 0;
        std::vector<NamedPartitions> topics;

        bool operator==(const Transaction&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.transactional_id);
            codec.field(self.transaction_state);
            codec.field(self.transaction_timeout_ms);
            codec.field(self.transaction_start_time_ms);
            codec.field(self.producer_id);
            codec.field(self.producer_epoch);
            codec.field(self.topics);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<Transaction> transaction_states;

    bool operator==(const DescribeTransactionsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.transaction_states);
    }
};

}  // namespace brokerscope::core
