// The states of a transactional producer. Its requests are in transaction_requests.cpp.

#include "core/producer/transaction_manager.h"

#include "core/producer/transaction_errors.h"

#include <utility>

namespace brokerscope::core {

TransactionManager::TransactionManager(Env& env, NetworkClient& brokers, ClusterMetadata& metadata,
                                       Options options, Hooks hooks)
    : env_(env),
      brokers_(brokers),
      metadata_(metadata),
      options_(std::move(options)),
      hooks_(std::move(hooks)),
      coordinator_(std::make_unique<CoordinatorClient>(
          env, brokers, metadata,
          coordinator_config(CoordinatorKind::transaction, options_.transactional_id),
          hooks_.on_change)),
      retry_(env.clock(), hooks_.on_change) {}

CoordinatorClientConfig TransactionManager::coordinator_config(CoordinatorKind kind,
                                                               std::string key) const {
    NetworkClientConfig network = options_.network;
    network.purpose = kind == CoordinatorKind::group ? "producer/group" : "producer/transaction";
    return {kind, std::move(key), std::move(network), options_.retry_backoff,
            options_.retry_backoff_max};
}

std::optional<TransactionError> TransactionManager::error() const {
    if (state_ != State::abortable_error && state_ != State::fatal_error) return std::nullopt;
    return TransactionError{error_, state_ == State::fatal_error};
}

std::optional<ErrorCode> TransactionManager::fatal_error() const {
    return state_ == State::fatal_error ? std::optional(error_) : std::nullopt;
}

void TransactionManager::init(OnTransactionStep done) {
    ASSERT(state_ == State::uninitialized, "transactions are initialized once");
    state_ = State::initializing;
    needs_init_ = true;
    done_ = std::move(done);
}

TransactionResult TransactionManager::begin() {
    if (const auto failed = error()) return std::unexpected(*failed);
    ASSERT(state_ == State::ready, "a transaction begins after the previous one has ended");
    state_ = State::in_transaction;
    is_open_ = true;
    env_.tracer().emit(trace::TxnBegun{++transaction_,
                                       env_.tracer().intern(options_.transactional_id),
                                       producer_.id, producer_.epoch});
    return {};
}

void TransactionManager::send_offsets(TransactionOffsets offsets, OnTransactionStep done) {
    if (const auto failed = error()) return done(std::unexpected(*failed));
    ASSERT(state_ == State::in_transaction && !done_);
    ASSERT(group_.empty() || group_ == offsets.group_id, "a producer commits for one group");
    Tracer& tracer = env_.tracer();
    for (const auto& [partition, offset] : offsets.offsets)
        tracer.emit(trace::TxnOffsetSent{transaction_,
                                         tracer.intern(offsets.group_id),
                                         {tracer.intern(partition.topic), partition.partition},
                                         offset});
    group_ = offsets.group_id;
    if (!group_coordinator_)
        group_coordinator_ = std::make_unique<CoordinatorClient>(
            env_, brokers_, metadata_, coordinator_config(CoordinatorKind::group, group_),
            hooks_.on_change);
    offsets_ = std::move(offsets);
    has_offsets_partition_ = uses_version_2_;
    has_started_ |= uses_version_2_;
    done_ = std::move(done);
}

void TransactionManager::end(bool commit, OnTransactionStep done) {
    if (const auto failed = error(); failed && (commit || failed->is_fatal))
        return done(std::unexpected(*failed));
    ASSERT(is_open_ && !done_, "only an open transaction can end");
    state_ = commit ? State::committing : State::aborting;
    if (!commit) new_partitions_.clear();
    done_ = std::move(done);
    env_.tracer().emit(trace::TxnEnding{transaction_, commit});
}

ErrorCode TransactionManager::send_error() const {
    if (const auto failed = error()) return failed->code;
    return state_ == State::in_transaction ? ErrorCode::none : ErrorCode::invalid_txn_state;
}

ErrorCode TransactionManager::drop_error() const {
    if (state_ == State::aborting) return ErrorCode::transaction_abortable;
    return state_ == State::abortable_error ? error_ : ErrorCode::none;
}

bool TransactionManager::include(const TopicPartition& partition) {
    if (partitions_.contains(partition)) return true;
    if (state_ != State::in_transaction && state_ != State::committing) return false;
    (uses_version_2_ ? partitions_ : new_partitions_).insert(partition);
    has_started_ |= uses_version_2_;
    return uses_version_2_;
}

void TransactionManager::on_send_failed(ErrorCode error) {
    if (!is_open_) return;
    const TxnReaction reaction = reaction_to_failed_send(options_.profile, error);
    const bool is_ending = state_ == State::committing || state_ == State::aborting;
    if (reaction == TxnReaction::abort_and_bump &&
        (!is_ending || options_.profile == ClientProfile::librdkafka))
        needs_bump_ = !uses_version_2_;
    fail(error, reaction == TxnReaction::fatal);
}

void TransactionManager::on_gap() {
    needs_bump_ = !uses_version_2_;
    fail(ErrorCode::out_of_order_sequence_number, false);
}

void TransactionManager::bump_inside_transaction() {
    needs_init_ = true;
    new_partitions_.merge(partitions_);
    partitions_.clear();
}

void TransactionManager::fail(ErrorCode error, bool is_fatal) {
    if (state_ == State::fatal_error) return;
    if (!is_fatal && (state_ == State::aborting || state_ == State::abortable_error)) return;
    state_ = is_fatal ? State::fatal_error : State::abortable_error;
    error_ = error;
    env_.tracer().emit(trace::TxnFailed{is_open_ ? transaction_ : 0, error, is_fatal});
}

void TransactionManager::advance(bool has_incomplete_batches) {
    if (is_in_flight_) return;
    if (const auto failed = error()) {
        offsets_.reset();
        if (done_) finish(std::unexpected(*failed));
        return;
    }
    if (retry_.armed()) return;
    if (needs_init_) return send_init();
    if (!new_partitions_.empty()) return send_partitions();
    if (offsets_) return has_offsets_partition_ ? send_offsets_commit() : send_offsets_partition();
    if (!done_) return;
    if (state_ != State::committing && state_ != State::aborting) return finish({});
    if (has_incomplete_batches) return;
    if (has_started_) return send_end();
    finish_transaction();
    hooks_.on_change();
}

void TransactionManager::finish(TransactionResult result) { std::exchange(done_, nullptr)(result); }

void TransactionManager::finish_transaction() {
    env_.tracer().emit(trace::TxnEnded{transaction_, state_ == State::committing});
    needs_init_ = std::exchange(needs_bump_, false);
    state_ = needs_init_ ? State::initializing : State::ready;
    is_open_ = has_started_ = false;
    partitions_.clear();
    new_partitions_.clear();
}

void TransactionManager::adopt(ProducerIdAndEpoch producer) {
    producer_ = producer;
    env_.tracer().emit(trace::ProducerIdentified{producer.id, producer.epoch});
    hooks_.on_epoch(producer);
}

NetworkClient* TransactionManager::network_of(ConnectionId connection) const {
    for (CoordinatorClient* coordinator : {coordinator_.get(), group_coordinator_.get()})
        if (coordinator != nullptr && coordinator->handles(connection))
            return &coordinator->network();
    return nullptr;
}

void TransactionManager::close() {
    retry_.disarm();
    coordinator_->close();
    if (group_coordinator_) group_coordinator_->close();
}

}  // namespace brokerscope::core
