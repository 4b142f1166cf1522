#include "core/transaction/transaction_shard.h"

#include "core/base/assert.h"
#include "core/base/mutant.h"
#include "core/record/builder.h"
#include "core/transaction/transaction_transitions.h"

#include <utility>

namespace brokerscope::core {

namespace {

using trace::TxnCause;

/// For tombstones. Every other record waits for its transaction's timeout.
constexpr Duration append_timeout = seconds(30);
constexpr Duration completion_backoff = milliseconds(100);

Bytes record_batch(const std::string& id, std::optional<BytesView> value, WallTime now) {
    BatchBuilder builder({});
    const Bytes key = encode_transaction_key(id);
    builder.append({.timestamp = now, .key = key, .value = value});
    return builder.finish();
}

/// Kafka looks at fixed intervals from the broker's start, whether there is anything to find or
/// not.
Instant next_scan(const TransactionContext& context, Duration interval) {
    const Duration running = context.env.clock().now() - context.started;
    return context.started + interval * (running.ns / interval.ns + 1);
}

}  // namespace

TransactionShard::TransactionShard(TransactionContext& context, Partition& partition)
    : context_(context),
      log_(context.env, partition, append_timeout,
           [this] {
               log_.expire();
               finish();
           }),
      loader_(context.env.clock(), partition,
              {.on_batch = [this](const BatchView& batch) { load(batch); },
               .on_step = [] {},
               .on_loaded = [this] { begin(); },
               .on_failed = [this] { context_.settle(log_.partition()); }}),
      timeout_timer_(context.env.clock(), [this] { abort_timed_out(); }),
      expiry_timer_(context.env.clock(), [this] { remove_expired(); }),
      retry_timer_(context.env.clock(), [this] { retry_completions(); }) {
    loader_.start();
}

void TransactionShard::load(const BatchView& batch) {
    Bytes scratch;
    (void)for_each_record(batch, scratch, [this](const RecordView& record) {
        const auto id = record.key ? decode_transaction_key(*record.key) : std::nullopt;
        if (!id) return;
        entries_.erase(*id);
        const auto value = record.value ? decode_transaction_value(*record.value) : std::nullopt;
        if (auto metadata = value.and_then(TransactionMetadata::from)) {
            if (mutated(Mutant::txn_state_unread)) metadata->partitions.clear();
            entries_[*id].metadata = *std::move(metadata);
        }
    });
}

void TransactionShard::begin() {
    for (const auto& [id, entry] : entries_) {
        report({id, entry.metadata, TxnCause::loaded}, {});
        if (entry.metadata.is_preparing()) send_markers(id);
    }
    if (!entries_.empty()) arm_timeouts();
}

void TransactionShard::check() {
    if (is_loading()) return;
    log_.check();
    finish();
}

void TransactionShard::resign() {
    has_resigned_ = true;
    loader_.stop();
    log_.fail(ErrorCode::not_coordinator);
}

void TransactionShard::finish() {
    if (log_.take_appended()) context_.settle(log_.partition());
}

TxnSituation TransactionShard::situation(const Entry& entry) const {
    return {entry.metadata, entry.is_pending, context_.env.clock().wall(),
            context_.next_producer_id};
}

ErrorCode TransactionShard::reject(const TxnCaller& caller, TxnProducer producer,
                                   ErrorCode error) const {
    if (is_retriable(error)) return error;
    const auto known = entries_.find(caller.transactional_id);
    Tracer& tracer = context_.env.tracer();
    tracer.emit(trace::TxnRejected{
        tracer.intern(caller.transactional_id), caller.client, caller.api, producer.epoch,
        known == entries_.end() ? ProducerEpoch{-1} : known->second.metadata.producer.epoch,
        error});
    return error;
}

void TransactionShard::init(const TxnCaller& caller, std::int32_t timeout_ms,
                            std::optional<TxnProducer> expected, const TxnReply& reply) {
    const std::string& id = caller.transactional_id;
    if (!entries_.contains(id)) {
        const auto producer = context_.next_producer_id();
        if (!producer) return reply(producer.error(), {});
        entries_[id].metadata = {.producer = {.id = *producer},
                                 .timeout_ms = timeout_ms,
                                 .updated = context_.env.clock().wall()};
        arm_timeouts();
    }
    const TxnDecision decision = decide_init(situation(entries_.at(id)), timeout_ms, expected);
    if (!decision)
        return reply(reject(caller, expected.value_or(TxnProducer{}), decision.error()), {});
    if (const std::optional<TransactionMetadata>& next = *decision) {
        write({id, *next, TxnCause::request, caller.client},
              [reply, producer = next->producer](ErrorCode error) {
                  reply(error, error == ErrorCode::none ? producer : TxnProducer{});
              });
    } else {
        // The producer asks again when the abort is complete.
        fence(id, TxnCause::fenced, caller.client, [reply](ErrorCode error) {
            reply(error == ErrorCode::none ? ErrorCode::concurrent_transactions : error, {});
        });
    }
    finish();
}

void TransactionShard::add(const TxnCaller& caller, TxnProducer producer,
                           const PartitionSet& partitions, std::int16_t client_version,
                           const TxnReply& reply) {
    const auto known = entries_.find(caller.transactional_id);
    const TxnDecision decision =
        known == entries_.end()
            ? std::unexpected(ErrorCode::invalid_producer_id_mapping)
            : decide_add(situation(known->second), producer, partitions, client_version);
    if (!decision) return reply(reject(caller, producer, decision.error()), {});
    const std::optional<TransactionMetadata>& next = *decision;
    if (!next) return reply(ErrorCode::none, producer);
    write({known->first, *next, TxnCause::request, caller.client},
          [reply, producer](ErrorCode error) { reply(error, producer); });
    finish();
}

PartitionErrors TransactionShard::verify(const TxnCaller& caller, TxnProducer producer,
                                         const PartitionSet& partitions) {
    const auto known = entries_.find(caller.transactional_id);
    const ErrorCode for_all = known == entries_.end()
                                  ? ErrorCode::invalid_producer_id_mapping
                                  : check_verifiable(known->second.metadata, producer);
    PartitionErrors errors;
    ErrorCode any = ErrorCode::none;
    for (const TopicPartition& partition : partitions) {
        const bool is_missing =
            for_all == ErrorCode::none && !known->second.metadata.partitions.contains(partition);
        errors[partition] = is_missing ? ErrorCode::transaction_abortable : for_all;
        if (errors[partition] != ErrorCode::none) any = errors[partition];
    }
    if (any != ErrorCode::none) reject(caller, producer, any);
    return errors;
}

void TransactionShard::end(const TxnCaller& caller, TxnProducer producer, bool commit,
                           std::int16_t client_version, const TxnReply& reply) {
    const auto known = entries_.find(caller.transactional_id);
    const TxnDecision decision =
        known == entries_.end()
            ? std::unexpected(ErrorCode::invalid_producer_id_mapping)
            : decide_end(situation(known->second), producer, commit, client_version);
    if (!decision) return reply(reject(caller, producer, decision.error()), {});
    const std::optional<TransactionMetadata>& next = *decision;
    if (!next) return reply(ErrorCode::none, known->second.metadata.producer);
    prepare({known->first, *next, TxnCause::request, caller.client},
            [reply, then = completed(*next, next->updated).producer](ErrorCode error) {
                reply(error, error == ErrorCode::none ? then : TxnProducer{});
            });
    finish();
}

void TransactionShard::write(Change change, const CoordinatorLog::OnStored& then) {
    Entry& entry = entries_.at(change.id);
    // The completion is pending from the moment that the markers are sent.
    ASSERT(entry.is_pending == (change.cause == TxnCause::markers), "one change at a time");
    ASSERT(is_valid_transition(entry.metadata, change.next));
    entry.is_pending = true;
    const Bytes value =
        encode_transaction_value(change.next.stored(), context_.transaction_version >= 1 ? 1 : 0);
    const Bytes batch = record_batch(change.id, value, context_.env.clock().wall());
    const Duration timeout = milliseconds(change.next.timeout_ms);
    // After a timeout the record stays in the log, and only the next coordinator acts on it.
    const auto on_stored = [this, change = std::move(change), then](ErrorCode error) {
        entries_.at(change.id).is_pending = false;
        if (error == ErrorCode::none) apply(change);
        then(error);
    };
    const auto appended =
        log_.append_batch(batch, on_stored, {.needs_min_isr = true, .timeout = timeout});
    if (!appended) on_stored(appended.error());
}

void TransactionShard::apply(const Change& change) {
    TransactionMetadata& metadata = entries_.at(change.id).metadata;
    ASSERT(is_valid_transition(metadata, change.next), "the state changed during the write");
    report(change, metadata.partitions);
    metadata = change.next;
    if (metadata.state == TxnState::ongoing) arm_timeouts();
}

void TransactionShard::report(const Change& change, const PartitionSet& known) const {
    Tracer& tracer = context_.env.tracer();
    const trace::Name id = tracer.intern(change.id);
    const TxnProducer producer = change.next.producer;
    tracer.emit(trace::TxnChanged{id, producer.id, producer.epoch, change.next.state, change.cause,
                                  change.client});
    for (const TopicPartition& partition : change.next.partitions)
        if (!known.contains(partition))
            tracer.emit(
                trace::TxnPartitionAdded{id,
                                         producer.id,
                                         producer.epoch,
                                         {tracer.intern(partition.topic), partition.partition}});
}

void TransactionShard::prepare(Change change, const CoordinatorLog::OnStored& then) {
    const std::string id = change.id;
    write(std::move(change), [this, id, then](ErrorCode error) {
        if (error == ErrorCode::none) send_markers(id);
        then(error);
    });
}

/// Aborts the open transaction with a higher epoch, so that its producer can do nothing more.
void TransactionShard::fence(const std::string& id, TxnCause cause, trace::Name client,
                             const CoordinatorLog::OnStored& then) {
    Entry& entry = entries_.at(id);
    ASSERT(entry.metadata.state == TxnState::ongoing && !entry.is_pending);
    const bool bumps = cause != TxnCause::timeout || context_.fixes.has(Fix::kafka_6119);
    const bool bumps_when_stored = bumps && context_.transaction_version >= 2;
    if (bumps && !bumps_when_stored) {
        if (!entry.has_failed_fence)
            entry.metadata.producer.epoch = bumped(entry.metadata.producer.epoch);
        entry.metadata.last_epoch = ProducerEpoch{-1};
        entry.has_failed_fence = true;
    }
    prepare(
        {id,
         prepared(entry.metadata, false, bumps_when_stored ? 2 : 0, context_.env.clock().wall()),
         cause, client},
        then);
}

void TransactionShard::send_markers(const std::string& id) {
    Entry& entry = entries_.at(id);
    const TransactionMetadata& metadata = entry.metadata;
    ASSERT(metadata.is_preparing() && !entry.markers, "markers follow a stored decision, once");
    entry.is_pending = true;
    entry.has_failed_fence = false;
    entry.markers = std::make_shared<MarkerJob>(
        MarkerJob{.marker = {metadata.producer.id, metadata.producer.epoch,
                             metadata.state == TxnState::prepare_commit,
                             log_.partition().leader_epoch().value},
                  .transaction_version = metadata.client_version,
                  .partitions = metadata.partitions,
                  .on_written = [this, id] {
                      complete(id);
                      finish();
                  }});
    if (mutated(Mutant::commit_aborts)) entry.markers->marker.commit = false;
    if (mutated(Mutant::marker_skipped) && metadata.partitions.size() > 1)
        entry.markers->partitions.erase(*metadata.partitions.rbegin());
    context_.send_markers(entry.markers);
}

void TransactionShard::complete(const std::string& id) {
    const TransactionMetadata next =
        completed(entries_.at(id).metadata, context_.env.clock().wall());
    write({id, next, TxnCause::markers}, [this, id](ErrorCode error) {
        Entry& entry = entries_.at(id);
        if (error == ErrorCode::none) return entry.markers.reset();
        if (has_resigned_) return;
        entry.is_pending = true;
        uncompleted_.push_back(id);
        retry_timer_.arm(completion_backoff);
    });
}

void TransactionShard::retry_completions() {
    for (const std::string& id : std::exchange(uncompleted_, {})) complete(id);
    finish();
}

void TransactionShard::arm_timeouts() {
    if (!timeout_timer_.armed())
        timeout_timer_.arm_at(next_scan(context_, context_.config.abort_timed_out_interval));
    if (!expiry_timer_.armed())
        expiry_timer_.arm_at(next_scan(context_, context_.config.remove_expired_interval));
}

bool TransactionShard::expire(const std::string& id) {
    const auto known = entries_.find(id);
    if (known == entries_.end() || known->second.is_pending ||
        known->second.metadata.state != TxnState::ongoing)
        return false;
    fence(id, TxnCause::timeout, {}, [](ErrorCode) {});
    finish();
    return true;
}

void TransactionShard::abort_timed_out() {
    const WallTime now = context_.env.clock().wall();
    for (const auto& [id, entry] : entries_) {
        if (entry.metadata.state != TxnState::ongoing) continue;
        arm_timeouts();
        if (!entry.is_pending &&
            entry.metadata.started.value + entry.metadata.timeout_ms < now.value)
            fence(id, TxnCause::timeout, {}, [](ErrorCode) {});
    }
    finish();
}

void TransactionShard::remove_expired() {
    const WallTime now = context_.env.clock().wall();
    const WallTime expired{now.value - context_.config.id_expiration.ns / milliseconds(1).ns};
    for (auto& [id, entry] : entries_) {
        if (entry.is_pending || !entry.metadata.is_idle() || entry.metadata.updated > expired)
            continue;
        const auto on_stored = [this, id](ErrorCode error) {
            Entry& removed = entries_.at(id);
            removed.is_pending = false;
            if (error != ErrorCode::none) return;
            ASSERT(removed.metadata.is_idle(), "an ID does not expire during a transaction");
            removed.metadata.state = TxnState::dead;
            report({id, removed.metadata, TxnCause::expired}, {});
            entries_.erase(id);
        };
        entry.is_pending = log_.append_batch(record_batch(id, std::nullopt, now), on_stored,
                                             {.needs_min_isr = true})
                               .has_value();
    }
    if (!entries_.empty())
        expiry_timer_.arm_at(next_scan(context_, context_.config.remove_expired_interval));
    finish();
}

DescribeTransactionsResponse::Transaction TransactionShard::describe(const std::string& id) const {
    const auto known = entries_.find(id);
    if (known == entries_.end())
        return {.error_code = ErrorCode::transactional_id_not_found, .transactional_id = id};
    const TransactionMetadata& metadata = known->second.metadata;
    const std::shared_ptr<MarkerJob>& markers = known->second.markers;
    return {.transactional_id = id,
            .transaction_state = std::string(name_of(metadata.state)),
            .transaction_timeout_ms = metadata.timeout_ms,
            .transaction_start_time_ms = metadata.started.value,
            .producer_id = metadata.producer.id.value,
            .producer_epoch = metadata.producer.epoch.value,
            .topics = group_by_topic(markers ? markers->partitions : metadata.partitions)};
}

void TransactionShard::for_each(
    const std::function<void(const std::string&, const TransactionMetadata&)>& visit) const {
    for (const auto& [id, entry] : entries_) visit(id, entry.metadata);
}

}  // namespace brokerscope::core
