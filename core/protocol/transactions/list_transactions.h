#pragma once
// ListTransactions: the transactional IDs that one broker coordinates (KIP-664).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct ListTransactionsRequest {
    static constexpr ApiKey api = ApiKey::list_transactions;
    using Response = struct ListTransactionsResponse;

    std::vector<std::string> state_filters;
    std::vector<std::int64_t> producer_id_filters;
    std::int64_t duration_filter = -1;
    std::optional<std::string> transactional_id_pattern;

    bool operator==(const ListTransactionsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.state_filters);
        codec.field(self.producer_id_filters);
        codec.field(self.duration_filter, since(1));
        codec.field(self.transactional_id_pattern, since(2));
    }
};

struct ListTransactionsResponse {
    static constexpr ApiKey api = ApiKey::list_transactions;

    struct Transaction {
        std::string transactional_id;
        std::int64_t producer_id = 0;
        std::string transaction_state;

        bool operator==(const Transaction&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.transactional_id);
            codec.field(self.producer_id);
            codec.field(self.transaction_state);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<std::string> unknown_state_filters;
    std::vector<Transaction> transaction_states;

    bool operator==(const ListTransactionsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.unknown_state_filters);
        codec.field(self.transaction_states);
    }
};

}  // namespace brokerscope::core
