#include "core/broker/transactions/transaction_handler.h"

#include "core/broker/handlers/metadata_queries.h"
#include "core/metadata/identifiers.h"
#include "core/protocol/transactions/add_offsets_to_txn.h"
#include "core/protocol/transactions/end_txn.h"

#include <memory>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t add_first_version_for_brokers = 4;
constexpr std::int16_t end_first_version_with_bump = 5;

/// Older versions do not know PRODUCER_FENCED (KIP-588).
ErrorCode in_version_of(const RequestId& id, ErrorCode error) {
    const bool knows_fenced = id.version >= (id.api == ApiKey::init_producer_id ? 4 : 2);
    return error == ErrorCode::producer_fenced && !knows_fenced ? ErrorCode::invalid_producer_epoch
                                                                : error;
}

TxnProducer producer_of(const auto& body) {
    return {ProducerId{body.producer_id}, ProducerEpoch{body.producer_epoch}};
}

PartitionErrors for_all(const PartitionSet& partitions, ErrorCode error) {
    PartitionErrors errors;
    for (const TopicPartition& partition : partitions) errors[partition] = error;
    return errors;
}

}  // namespace

bool TransactionHandler::handle(const Request& request) {
    switch (request.id.api) {
        case ApiKey::add_partitions_to_txn:
            if (auto body = responder_.read<AddPartitionsToTxnRequest>(request))
                add_partitions(request.id, *std::move(body));
            return true;
        case ApiKey::add_offsets_to_txn: add_offsets(request); return true;
        case ApiKey::end_txn: end(request); return true;
        case ApiKey::describe_transactions: describe(request); return true;
        case ApiKey::list_transactions:
            if (const auto body = responder_.read<ListTransactionsRequest>(request))
                responder_.answer(request.id, coordinator_.list(*body));
            return true;
        default: return false;
    }
}

void TransactionHandler::init_producer_id(const RequestId& id, const InitProducerIdRequest& body) {
    const auto reply = [this, id](ErrorCode error, TxnProducer producer) {
        responder_.answer(id, InitProducerIdResponse{.error_code = in_version_of(id, error),
                                                     .producer_id = producer.id.value,
                                                     .producer_epoch = producer.epoch.value});
    };
    if (!coordinator_.is_valid_timeout(body.transaction_timeout_ms))
        return reply(ErrorCode::invalid_transaction_timeout, {});
    const TxnCaller caller{body.transactional_id.value_or(""), id.client, id.api};
    const auto shard = coordinator_.shard_of(caller.transactional_id);
    if (!shard) return reply(shard.error(), {});
    const auto expected = body.producer_id == -1 ? std::nullopt : std::optional(producer_of(body));
    (*shard)->init(caller, body.transaction_timeout_ms, expected, reply);
}

void TransactionHandler::add_partitions(const RequestId& id, AddPartitionsToTxnRequest body) {
    if (id.version < add_first_version_for_brokers)
        return add_partitions(
            id,
            {body.v3_and_below_transactional_id, body.v3_and_below_producer_id,
             body.v3_and_below_producer_epoch, false, std::move(body.v3_and_below_topics)},
            [this, id](const PartitionErrors& errors) {
                responder_.answer(id, AddPartitionsToTxnResponse{.results_by_topic_v3_and_below =
                                                                     group_by_topic(errors)});
            });
    if (body.transactions.empty()) return responder_.answer(id, AddPartitionsToTxnResponse{});
    const auto response = std::make_shared<AddPartitionsToTxnResponse>();
    for (const auto& transaction : body.transactions)
        add_partitions(
            id, transaction,
            [this, id, response, name = transaction.transactional_id,
             count = body.transactions.size()](const PartitionErrors& errors) {
                response->results_by_transaction.push_back({name, group_by_topic(errors)});
                if (response->results_by_transaction.size() == count)
                    responder_.answer(id, *response);
            });
}

void TransactionHandler::add_partitions(const RequestId& id,
                                        const AddPartitionsToTxnRequest::Transaction& transaction,
                                        const OnAdded& done) {
    const bool is_from_broker = id.version >= add_first_version_for_brokers;
    const PartitionSet partitions = by_partition(transaction.topics);
    PartitionErrors invalid;
    for (const TopicPartition& partition : partitions) {
        if (!is_from_broker && is_internal_topic(partition.topic))
            invalid[partition] = ErrorCode::topic_authorization_failed;
        else if (find_partition(image_, partition) == nullptr)
            invalid[partition] = ErrorCode::unknown_topic_or_partition;
    }
    if (!invalid.empty()) {
        invalid.merge(for_all(partitions, ErrorCode::operation_not_attempted));
        return done(invalid);
    }
    const TxnCaller caller{transaction.transactional_id, id.client, id.api};
    const auto shard = coordinator_.shard_of(caller.transactional_id);
    if (!shard) return done(for_all(partitions, shard.error()));
    if (transaction.verify_only)
        return done((*shard)->verify(caller, producer_of(transaction), partitions));
    (*shard)->add(caller, producer_of(transaction), partitions, is_from_broker ? 2 : 0,
                  [id, partitions, done](ErrorCode error, TxnProducer) {
                      done(for_all(partitions, in_version_of(id, error)));
                  });
}

void TransactionHandler::add_offsets(const Request& request) {
    const auto body = responder_.read<AddOffsetsToTxnRequest>(request);
    if (!body) return;
    const auto reply = [this, id = request.id](ErrorCode error, TxnProducer) {
        responder_.answer(id, AddOffsetsToTxnResponse{.error_code = in_version_of(id, error)});
    };
    const auto shard = coordinator_.shard_of(body->transactional_id);
    if (!shard) return reply(shard.error(), {});
    const TopicPartition offsets{std::string(offsets_topic), groups_.partition_of(body->group_id)};
    (*shard)->add({body->transactional_id, request.id.client, request.id.api}, producer_of(*body),
                  {offsets}, 0, reply);
}

void TransactionHandler::end(const Request& request) {
    const auto body = responder_.read<EndTxnRequest>(request);
    if (!body) return;
    const auto reply = [this, id = request.id](ErrorCode error, TxnProducer producer) {
        responder_.answer(id, EndTxnResponse{.error_code = in_version_of(id, error),
                                             .producer_id = producer.id.value,
                                             .producer_epoch = producer.epoch.value});
    };
    const auto shard = coordinator_.shard_of(body->transactional_id);
    if (!shard) return reply(shard.error(), {});
    (*shard)->end({body->transactional_id, request.id.client, request.id.api}, producer_of(*body),
                  body->committed, request.id.version >= end_first_version_with_bump ? 2 : 0,
                  reply);
}

void TransactionHandler::describe(const Request& request) {
    const auto body = responder_.read<DescribeTransactionsRequest>(request);
    if (!body) return;
    DescribeTransactionsResponse response;
    for (const std::string& id : body->transactional_ids) {
        if (const auto shard = coordinator_.shard_of(id))
            response.transaction_states.push_back((*shard)->describe(id));
        else
            response.transaction_states.push_back(
                {.error_code = shard.error(), .transactional_id = id});
    }
    responder_.answer(request.id, response);
}

}  // namespace brokerscope::core
