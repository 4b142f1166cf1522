#include "core/transaction/transaction_metadata.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// The last epoch is kept for fencing.
bool is_exhausted(ProducerEpoch epoch) { return epoch.value >= INT16_MAX - 1; }

TransactionMetadata changed(const TransactionMetadata& current, TxnState state, WallTime now) {
    TransactionMetadata next = current;
    next.previous_id = current.producer.id;
    next.state = state;
    next.updated = now;
    return next;
}

ErrorCode check_producer(const TransactionMetadata& current, TxnProducer producer) {
    if (producer.id != current.producer.id) return ErrorCode::invalid_producer_id_mapping;
    return producer.epoch == current.producer.epoch ? ErrorCode::none : ErrorCode::producer_fenced;
}

/// For an EndTxn that finds its transaction ending or ended.
TxnDecision repeated_end(const TransactionMetadata& current, bool commit) {
    const bool was_commit =
        current.state == TxnState::prepare_commit || current.state == TxnState::complete_commit;
    if (current.state == TxnState::empty || commit != was_commit)
        return std::unexpected(ErrorCode::invalid_txn_state);
    if (current.is_preparing()) return std::unexpected(ErrorCode::concurrent_transactions);
    return std::nullopt;
}

/// Nothing tells one transaction of an epoch from the next, so a delayed EndTxn ends whichever is
/// open (KAFKA-17754).
TxnDecision decide_end_in_epoch(const TxnSituation& at, TxnProducer producer, bool commit) {
    if (const ErrorCode error = check_producer(at.current, producer); error != ErrorCode::none)
        return std::unexpected(error);
    if (at.is_pending) return std::unexpected(ErrorCode::concurrent_transactions);
    if (at.current.state != TxnState::ongoing) return repeated_end(at.current, commit);
    return prepared(at.current, commit, 0, at.now);
}

TxnDecision decide_end_with_bump(const TxnSituation& at, TxnProducer producer, bool commit) {
    const TransactionMetadata& current = at.current;
    if (at.is_pending) return std::unexpected(ErrorCode::concurrent_transactions);
    const bool repeats_rotation = current.previous_id == producer.id &&
                                  producer.epoch.value == INT16_MAX - 1 &&
                                  current.producer.epoch.value == 0;
    const bool is_retry =
        repeats_rotation || current.producer.epoch.value == producer.epoch.value + 1;
    if (producer.id != current.producer.id && !repeats_rotation)
        return std::unexpected(ErrorCode::invalid_producer_id_mapping);
    const bool has_ended = current.state != TxnState::empty && current.state != TxnState::ongoing;
    if (is_retry && has_ended) return repeated_end(current, commit);
    if (producer.epoch != current.producer.epoch || current.is_preparing())
        return std::unexpected(ErrorCode::producer_fenced);
    // A producer cannot know if its transaction has begun here, so it may abort one that has not.
    if (commit && current.state != TxnState::ongoing)
        return std::unexpected(ErrorCode::invalid_txn_state);
    TransactionMetadata next = prepared(current, commit, 2, at.now);
    if (!is_exhausted(current.producer.epoch)) return next;
    const auto id = at.next_id();
    if (!id) return std::unexpected(id.error());
    next.next_id = *id;
    return next;
}

}  // namespace

TransactionLogValue TransactionMetadata::stored() const {
    TransactionLogValue value{.producer_id = producer.id.value,
                              .producer_epoch = producer.epoch.value,
                              .transaction_timeout_ms = timeout_ms,
                              .transaction_status = static_cast<std::int8_t>(state),
                              .transaction_last_update_timestamp_ms = updated.value,
                              .transaction_start_timestamp_ms = started.value,
                              .client_transaction_version = client_version};
    if (state != TxnState::empty) value.transaction_partitions = group_by_topic(partitions);
    return value;
}

std::optional<TransactionMetadata> TransactionMetadata::from(const TransactionLogValue& value) {
    if (value.transaction_status < 0 ||
        std::cmp_greater_equal(value.transaction_status, std::to_underlying(TxnState::dead)))
        return std::nullopt;
    return TransactionMetadata{
        .producer = {ProducerId{value.producer_id}, ProducerEpoch{value.producer_epoch}},
        .state = static_cast<TxnState>(value.transaction_status),
        .timeout_ms = value.transaction_timeout_ms,
        .partitions = value.transaction_partitions ? by_partition(*value.transaction_partitions)
                                                   : PartitionSet{},
        .started = WallTime{value.transaction_start_timestamp_ms},
        .updated = WallTime{value.transaction_last_update_timestamp_ms},
        .client_version = value.client_transaction_version};
}

ProducerEpoch bumped(ProducerEpoch epoch) {
    return ProducerEpoch{static_cast<std::int16_t>(std::min<int>(epoch.value + 1, INT16_MAX))};
}

TxnDecision decide_init(const TxnSituation& at, std::int32_t timeout_ms,
                        std::optional<TxnProducer> expected) {
    const TransactionMetadata& current = at.current;
    const bool is_new = current.producer.epoch.value < 0;
    if (at.is_pending) return std::unexpected(ErrorCode::concurrent_transactions);
    if (expected && !is_new && expected->id != current.producer.id &&
        !(expected->id == current.previous_id && is_exhausted(expected->epoch)))
        return std::unexpected(ErrorCode::producer_fenced);
    if (current.is_preparing()) return std::unexpected(ErrorCode::concurrent_transactions);
    if (current.state == TxnState::ongoing) return std::nullopt;

    TransactionMetadata next = changed(current, TxnState::empty, at.now);
    next.timeout_ms = timeout_ms;
    next.started = WallTime{-1};
    if (expected && !is_new && expected->epoch != current.producer.epoch) {
        // A retry gets the same epoch again (KIP-360).
        if (expected->epoch != current.last_epoch)
            return std::unexpected(ErrorCode::producer_fenced);
        return next;
    }
    next.last_epoch = expected ? current.producer.epoch : ProducerEpoch{-1};
    next.producer.epoch = bumped(current.producer.epoch);
    if (!is_exhausted(current.producer.epoch)) return next;
    const auto id = at.next_id();
    if (!id) return std::unexpected(id.error());
    next.producer = {*id, ProducerEpoch{0}};
    return next;
}

TxnDecision decide_add(const TxnSituation& at, TxnProducer producer, const PartitionSet& partitions,
                       std::int16_t client_version) {
    const TransactionMetadata& current = at.current;
    if (at.is_pending) return std::unexpected(ErrorCode::concurrent_transactions);
    if (const ErrorCode error = check_verifiable(current, producer); error != ErrorCode::none)
        return std::unexpected(error);
    if (current.state == TxnState::ongoing && std::ranges::includes(current.partitions, partitions))
        return std::nullopt;
    TransactionMetadata next = changed(current, TxnState::ongoing, at.now);
    next.partitions.insert(partitions.begin(), partitions.end());
    if (current.is_idle()) next.started = at.now;
    next.client_version = client_version;
    return next;
}

ErrorCode check_verifiable(const TransactionMetadata& current, TxnProducer producer) {
    if (const ErrorCode error = check_producer(current, producer); error != ErrorCode::none)
        return error;
    return current.is_preparing() ? ErrorCode::concurrent_transactions : ErrorCode::none;
}

TxnDecision decide_end(const TxnSituation& at, TxnProducer producer, bool commit,
                       std::int16_t client_version) {
    return client_version >= 2 ? decide_end_with_bump(at, producer, commit)
                               : decide_end_in_epoch(at, producer, commit);
}

TransactionMetadata prepared(const TransactionMetadata& current, bool commit,
                             std::int16_t client_version, WallTime now) {
    TransactionMetadata next =
        changed(current, commit ? TxnState::prepare_commit : TxnState::prepare_abort, now);
    if (current.is_idle()) next.started = now;
    next.next_id = no_producer_id;
    next.client_version = client_version;
    if (client_version >= 2) {
        next.last_epoch = current.producer.epoch;
        next.producer.epoch = bumped(current.producer.epoch);
    }
    return next;
}

TransactionMetadata completed(const TransactionMetadata& current, WallTime now) {
    const bool commit = current.state == TxnState::prepare_commit;
    TransactionMetadata next =
        changed(current, commit ? TxnState::complete_commit : TxnState::complete_abort, now);
    next.partitions.clear();
    if (current.next_id != no_producer_id)
        next.producer = {std::exchange(next.next_id, no_producer_id), ProducerEpoch{0}};
    return next;
}

}  // namespace brokerscope::core
