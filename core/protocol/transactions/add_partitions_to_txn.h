#pragma once
// AddPartitionsToTxn: a producer tells its coordinator which partitions a transaction will write
// to. From version 4 on, only brokers send it, to verify or add a partition on a producer's behalf
// (KIP-890).

#include "core/protocol/message.h"
#include "core/protocol/topic_partitions.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct AddPartitionsToTxnRequest {
    static constexpr ApiKey api = ApiKey::add_partitions_to_txn;
    using Response = struct AddPartitionsToTxnResponse;

    struct Transaction {
        WIRE_FIELDS(Transaction,
            (std::string, transactional_id)
            (std::int64_t, producer_id)
            (std::int16_t, producer_epoch)
            (bool, verify_only)
            (std::vector<NamedPartitions>, topics)
        )
    };

    WIRE_FIELDS(AddPartitionsToTxnRequest,
        (std::vector<Transaction>, transactions, since(4))
        (std::string, v3_and_below_transactional_id, until(3))
        (std::int64_t, v3_and_below_producer_id, until(3))
        (std::int16_t, v3_and_below_producer_epoch, until(3))
        (std::vector<NamedPartitions>, v3_and_below_topics, until(3))
    )
};

struct AddPartitionsToTxnResponse {
    static constexpr ApiKey api = ApiKey::add_partitions_to_txn;

    struct Result {
        WIRE_FIELDS(Result,
            (std::string, transactional_id, FROM_REQUEST(transactional_id))
            (std::vector<TopicErrors>, topic_results, FROM_REQUEST(topics))
        )
    };

    WIRE_FIELDS(AddPartitionsToTxnResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code, since(4))
        (std::vector<Result>, results_by_transaction, since(4) | FROM_REQUEST(transactions))
        (std::vector<TopicErrors>, results_by_topic_v3_and_below,
         until(3) | FROM_REQUEST(v3_and_below_topics))
    )
};

}  // namespace brokerscope::core
