#include "core/producer/transaction_errors.h"

#include "core/base/assert.h"

#include <algorithm>
#include <initializer_list>

namespace brokerscope::core {

namespace {

bool is_among(ErrorCode error, std::initializer_list<ErrorCode> errors) {
    return std::ranges::find(errors, error) != errors.end();
}

TxnReaction reaction_of_java(ApiKey api, bool is_abort, ErrorCode error) {
    using enum ErrorCode;
    if (is_retriable(error)) return TxnReaction::retry;
    if (is_abort) return TxnReaction::fatal;
    if (api != ApiKey::init_producer_id) {
        if (error == transaction_abortable) return TxnReaction::abort;
        if (error == unknown_producer_id) return TxnReaction::abort_and_bump;
    }
    // The consumer has lost its partitions, so another member will process these records.
    if (is_among(error, {group_authorization_failed, fenced_instance_id, unknown_member_id,
                         illegal_generation}))
        return TxnReaction::abort;
    if (is_among(error, {invalid_producer_epoch, producer_fenced, invalid_txn_state,
                         transactional_id_authorization_failed, invalid_producer_id_mapping}))
        return TxnReaction::fatal;
    return api == ApiKey::add_partitions_to_txn ? TxnReaction::abort : TxnReaction::fatal;
}

/// Unlike Java, librdkafka treats an error that it does not know as abortable.
TxnReaction reaction_of_librdkafka(ApiKey api, bool is_abort, ErrorCode error) {
    using enum ErrorCode;
    if (is_among(error, {invalid_producer_epoch, producer_fenced, unsupported_version,
                         transactional_id_authorization_failed, cluster_authorization_failed}))
        return TxnReaction::fatal;
    if (api == ApiKey::init_producer_id)
        return error == invalid_transaction_timeout ? TxnReaction::fatal : TxnReaction::retry;
    if (error == invalid_txn_state) return TxnReaction::fatal;
    if (is_among(error, {network_exception, not_coordinator, coordinator_not_available,
                         coordinator_load_in_progress, concurrent_transactions}) ||
        (error == unknown_topic_or_partition && api != ApiKey::end_txn))
        return TxnReaction::retry;
    if (api == ApiKey::add_partitions_to_txn || api == ApiKey::end_txn) {
        if (is_among(error, {unknown_producer_id, invalid_producer_id_mapping}))
            return TxnReaction::abort_and_bump;
        // The application responds to an abortable error by aborting again.
        return is_abort ? TxnReaction::retry : TxnReaction::abort;
    }
    if (error == request_timed_out) return TxnReaction::retry;
    const bool is_fatal =
        error == unsupported_for_message_format ||
        (error == invalid_producer_id_mapping && api == ApiKey::txn_offset_commit);
    return is_fatal ? TxnReaction::fatal : TxnReaction::abort;
}

}  // namespace

TxnReaction reaction_to_response(ClientProfile profile, ApiKey api, bool is_abort,
                                 ErrorCode error) {
    ASSERT(error != ErrorCode::none && (!is_abort || api == ApiKey::end_txn));
    return profile == ClientProfile::librdkafka ? reaction_of_librdkafka(api, is_abort, error)
                                                : reaction_of_java(api, is_abort, error);
}

/// TransactionManager.maybeTransitionToErrorState; rd_kafka_handle_Produce_error
TxnReaction reaction_to_failed_send(ClientProfile profile, ErrorCode error) {
    using enum ErrorCode;
    if (profile == ClientProfile::java)
        return is_among(error, {cluster_authorization_failed, transactional_id_authorization_failed,
                                producer_fenced, unsupported_version, invalid_producer_id_mapping})
                   ? TxnReaction::fatal
                   : TxnReaction::abort_and_bump;
    if (error == invalid_producer_epoch) return TxnReaction::fatal;
    return is_among(error, {unknown_producer_id, out_of_order_sequence_number, request_timed_out})
               ? TxnReaction::abort_and_bump
               : TxnReaction::abort;
}

/// rd_kafka_handle_Produce_error and rd_kafka_err_action
bool librdkafka_retries_batch(ErrorCode error) {
    using enum ErrorCode;
    return is_among(
        error,
        {network_exception, request_timed_out, unknown_topic_or_partition, kafka_storage_error,
         not_enough_replicas, not_enough_replicas_after_append, leader_not_available,
         not_leader_or_follower, broker_not_available, replica_not_available,
         coordinator_not_available, not_coordinator, coordinator_load_in_progress});
}

}  // namespace brokerscope::core
