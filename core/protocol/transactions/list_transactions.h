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

    WIRE_FIELDS(ListTransactionsRequest,
        (std::vector<std::string>, state_filters)
        (std::vector<std::int64_t>, producer_id_filters)
        (std::int64_t, duration_filter, since(1), -1)
        (std::optional<std::string>, transactional_id_pattern, since(2))
    )
};

struct ListTransactionsResponse {
    static constexpr ApiKey api = ApiKey::list_transactions;

    struct Transaction {
        WIRE_FIELDS(Transaction,
            (std::string, transactional_id)
            (std::int64_t, producer_id)
            (std::string, transaction_state)
        )
    };

    WIRE_FIELDS(ListTransactionsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::vector<std::string>, unknown_state_filters)
        (std::vector<Transaction>, transaction_states)
    )
};

}  // namespace brokerscope::core
