// The requests of a transactional producer. transaction_errors.h says what their errors mean.

#include "core/producer/transaction_errors.h"
#include "core/producer/transaction_manager.h"
#include "core/protocol/transactions/add_offsets_to_txn.h"
#include "core/protocol/transactions/add_partitions_to_txn.h"
#include "core/protocol/transactions/end_txn.h"
#include "core/protocol/transactions/init_producer_id.h"
#include "core/protocol/transactions/txn_offset_commit.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// The previous transaction is usually complete within a few milliseconds.
constexpr Duration first_partitions_backoff = milliseconds(20);
constexpr std::int16_t add_last_version_for_clients = 3;
constexpr std::int16_t last_version_of_old_protocol = 4;
constexpr std::int16_t commit_last_version_with_names = 5;

constexpr auto top_level_error = [](const auto& response) { return response.error_code; };

/// The error that explains a response: OPERATION_NOT_ATTEMPTED only follows from another one.
ErrorCode first_error(const auto& topics) {
    ErrorCode found = ErrorCode::none;
    for (const auto& topic : topics)
        for (const PartitionError& partition : topic.partitions)
            if (partition.error_code != ErrorCode::none &&
                (found == ErrorCode::none || found == ErrorCode::operation_not_attempted))
                found = partition.error_code;
    return found;
}

}  // namespace

bool TransactionManager::is_ready(CoordinatorClient& coordinator) {
    if (const auto refusal = coordinator.take_refusal()) {
        fail(*refusal, true);
        hooks_.on_change();
        return false;
    }
    return coordinator.ready();
}

template <class Request>
void TransactionManager::send(CoordinatorClient& coordinator, Request request,
                              std::int16_t version_max, auto error_of, const auto& on_success) {
    using Response = ResponseOf<Request>;
    if (!is_ready(coordinator)) return;
    is_in_flight_ = true;
    const auto on_response = [this, &coordinator, error_of,
                              on_success](const Answer<Response>& response) {
        is_in_flight_ = false;
        ErrorCode error = response ? error_of(*response) : ErrorCode::network_exception;
        if (!response && response.error().kind == Failure::Kind::unsupported_version)
            error = ErrorCode::unsupported_version;
        if (error == ErrorCode::none)
            on_success(*response);
        else
            on_error(coordinator, Request::api, error);
        hooks_.on_change();
    };
    coordinator.send(std::move(request), OnAnswer<Response>(on_response),
                     {.version_max = version_max});
}

void TransactionManager::on_error(CoordinatorClient& coordinator, ApiKey api, ErrorCode error) {
    const bool is_abort = api == ApiKey::end_txn && state_ == State::aborting;
    const bool adds = api == ApiKey::add_partitions_to_txn;
    // librdkafka assumes that a failed request may have opened the transaction (txn_req_cnt).
    has_started_ |=
        adds && options_.profile == ClientProfile::librdkafka && state_ != State::aborting;
    const TxnReaction reaction = reaction_to_response(options_.profile, api, is_abort, error);
    if (reaction == TxnReaction::retry) {
        const bool is_soon =
            adds && error == ErrorCode::concurrent_transactions && partitions_.empty();
        retry_.arm(is_soon ? std::min(first_partitions_backoff, options_.retry_backoff)
                           : options_.retry_backoff);
        if (error == ErrorCode::not_coordinator || error == ErrorCode::coordinator_not_available ||
            error == ErrorCode::request_timed_out)
            coordinator.forget();
        return;
    }
    needs_bump_ |= reaction == TxnReaction::abort_and_bump && !uses_version_2_;
    // The request for the new epoch aborts whatever the coordinator has open.
    if (is_abort && reaction == TxnReaction::abort_and_bump) return finish_transaction();
    fail(error == ErrorCode::invalid_producer_epoch ? ErrorCode::producer_fenced : error,
         reaction == TxnReaction::fatal);
}

void TransactionManager::send_init() {
    const InitProducerIdRequest request{
        options_.transactional_id,
        static_cast<std::int32_t>(options_.timeout.ns / milliseconds(1).ns), producer_.id.value,
        producer_.epoch.value};
    send(*coordinator_, request, INT16_MAX, top_level_error,
         [this](const InitProducerIdResponse& response) {
             needs_init_ = false;
             if (state_ == State::initializing) state_ = State::ready;
             uses_version_2_ =
                 options_.knows_version_2 && coordinator_->network().transaction_version() >= 2;
             adopt({ProducerId{response.producer_id}, ProducerEpoch{response.producer_epoch}});
         });
}

void TransactionManager::send_partitions() {
    const AddPartitionsToTxnRequest request{
        .v3_and_below_transactional_id = options_.transactional_id,
        .v3_and_below_producer_id = producer_.id.value,
        .v3_and_below_producer_epoch = producer_.epoch.value,
        .v3_and_below_topics = group_by_topic(new_partitions_)};
    send(
        *coordinator_, request, add_last_version_for_clients,
        [](const AddPartitionsToTxnResponse& response) {
            return first_error(response.results_by_topic_v3_and_below);
        },
        [this, added = new_partitions_](const AddPartitionsToTxnResponse&) {
            has_started_ = true;
            for (const TopicPartition& partition : added) {
                new_partitions_.erase(partition);
                partitions_.insert(partition);
            }
        });
}

void TransactionManager::send_offsets_partition() {
    const AddOffsetsToTxnRequest request{options_.transactional_id, producer_.id.value,
                                         producer_.epoch.value, group_};
    send(*coordinator_, request, INT16_MAX, top_level_error,
         [this](const AddOffsetsToTxnResponse&) { has_started_ = has_offsets_partition_ = true; });
}

void TransactionManager::send_offsets_commit() {
    if (!offsets_) return;
    TxnOffsetCommitRequest request{.transactional_id = options_.transactional_id,
                                   .group_id = group_,
                                   .producer_id = producer_.id.value,
                                   .producer_epoch = producer_.epoch.value};
    if (options_.sends_generation) {
        request.generation_id = offsets_->generation;
        request.member_id = offsets_->member_id;
        request.group_instance_id = offsets_->group_instance_id;
    }
    for (const auto& [partition, offset] : offsets_->offsets) {
        if (request.topics.empty() || request.topics.back().name != partition.topic)
            request.topics.push_back({.name = partition.topic});
        request.topics.back().partitions.push_back({.partition_index = partition.partition,
                                                    .committed_offset = offset.value,
                                                    .committed_metadata = ""});
    }
    send(
        *group_coordinator_, std::move(request),
        uses_version_2_ ? commit_last_version_with_names : last_version_of_old_protocol,
        [](const TxnOffsetCommitResponse& response) { return first_error(response.topics); },
        [this](const TxnOffsetCommitResponse&) { offsets_.reset(); });
}

void TransactionManager::send_end() {
    const EndTxnRequest request{options_.transactional_id, producer_.id.value,
                                producer_.epoch.value, state_ == State::committing};
    send(*coordinator_, request, uses_version_2_ ? INT16_MAX : last_version_of_old_protocol,
         top_level_error, [this](const EndTxnResponse& response) {
             finish_transaction();
             if (response.producer_id >= 0)
                 adopt({ProducerId{response.producer_id}, ProducerEpoch{response.producer_epoch}});
         });
}

}  // namespace brokerscope::core
