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
        std::string transactional_id;
        std::int64_t producer_id = 0;
        std::int16_t producer_epoch = 0;
        bool verify_only = false;
        std::vector<NamedPartitions> topics;

        bool operator==(const Transaction&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.transactional_id);
            codec.field(self.producer_id);
            codec.field(self.producer_epoch);
            codec.field(self.verify_only);
            codec.field(self.topics);
        }
    };

    std::vector<Transaction> transactions;
    std::string v3_and_below_transactional_id;
    std::int64_t v3_and_below_producer_id = 0;
    std::int16_t v3_and_below_producer_epoch = 0;
    std::vector<NamedPartitions> v3_and_below_topics;

    bool operator==(const AddPartitionsToTxnRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.transactions, since(4));
        codec.field(self.v3_and_below_transactional_id, until(3));
        codec.field(self.v3_and_below_producer_id, until(3));
        codec.field(self.v3_and_below_producer_epoch, until(3));
        codec.field(self.v3_and_below_topics, until(3));
    }
};

struct AddPartitionsToTxnResponse {
    static constexpr ApiKey api = ApiKey::add_partitions_to_txn;

    struct Result {
        std::string transactional_id;
        std::vector<TopicErrors> topic_results;

        bool operator==(const Result&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.transactional_id);
            codec.field(self.topic_results);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<Result> results_by_transaction;
    std::vector<TopicErrors> results_by_topic_v3_and_below;

    bool operator==(const AddPartitionsToTxnResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code, since(4));
        codec.field(self.results_by_transaction, since(4));
        codec.field(self.results_by_topic_v3_and_below, until(3));
    }
};

}  // namespace brokerscope::core
