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

    WIRE_FIELDS(DescribeTransactionsRequest,
        (std::vector<std::string>, transactional_ids)
    )
};

struct DescribeTransactionsResponse {
    static constexpr ApiKey api = ApiKey::describe_transactions;

    struct Transaction {
        WIRE_FIELDS(Transaction,
            (ErrorCode, error_code)
            (std::string, transactional_id, FROM_REQUEST(transactional_id))
            (std::string, transaction_state)
            (std::int32_t, transaction_timeout_ms)
            (std::int64_t, transaction_start_time_ms)
            (std::int64_t, producer_id)
            (std::int16_t, producer_epoch)
            (std::vector<NamedPartitions>, topics)
        )
    };

    WIRE_FIELDS(DescribeTransactionsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<Transaction>, transaction_states, FROM_REQUEST(transactional_ids))
    )
};

}  // namespace brokerscope::core
