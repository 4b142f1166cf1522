// How a batch ends, or does not yet (Sender.completeBatch, failBatch, canRetry of Kafka).

#include "core/base/mutant.h"
#include "core/producer/producer.h"
#include "core/producer/transaction_errors.h"
#include "core/producer/transaction_manager.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// TransactionManager.maybeTransitionToErrorState
bool ends_idempotent_producer(ErrorCode error) {
    return error == ErrorCode::cluster_authorization_failed ||
           error == ErrorCode::transactional_id_authorization_failed ||
           error == ErrorCode::producer_fenced || error == ErrorCode::unsupported_version ||
           error == ErrorCode::invalid_producer_id_mapping;
}

bool has_librdkafka_transactions(const ProducerOptions& options) {
    return options.profile == ClientProfile::librdkafka && !options.config.transactional_id.empty();
}

}  // namespace

void Producer::complete(const Carried& carried, const Verdict& verdict) {
    PartitionQueue& queue = *carried.queue;
    // With a window of 1 this was the only request, whatever became of its batch.
    queue.muted = false;
    if (is_stale_metadata(verdict.error)) metadata_.request_update();
    const auto place = std::ranges::find(queue.sent, carried.batch,
                                         [](const auto& batch) { return batch->number(); });
    if (place == queue.sent.end()) {
        if (accumulator_.on_late_answer(carried.batch)) look_again_ = true;
        // Given up meanwhile. That it was written still tells where the sequence stands.
        if (verdict.error == ErrorCode::none && carried.last_sequence != no_sequence)
            idempotence_.acknowledged_late(queue.sequence, carried.producer, carried.last_sequence);
        return;
    }
    std::unique_ptr<ProducerBatch> batch = std::move(*place);
    queue.sent.erase(place);
    if (verdict.error == ErrorCode::none) return acknowledge(queue, *batch, verdict.base_offset);
    if (verdict.maybe_written) batch->maybe_written = true;
    const bool is_librdkafka = has_librdkafka_transactions(options_);
    if (verdict.error == ErrorCode::message_too_large && batch->record_count() > 1 &&
        !is_librdkafka)
        return split(queue, *batch);
    if (can_retry(queue, *batch, verdict)) return retry(queue, std::move(batch), verdict.error);
    // The leader has it, and no longer knows where.
    if (verdict.error == ErrorCode::duplicate_sequence_number)
        return acknowledge(queue, *batch, Offset{-1});
    if (is_librdkafka) {
        // rd_kafka_handle_idempotent_Produce_error: a sequence error is fatal unless an earlier
        // batch explains it, which is when Java would retry.
        if (verdict.error == ErrorCode::out_of_order_sequence_number &&
            !queue.sequence.is_unresolved() &&
            !idempotence_.can_retry(queue.sequence, *batch, {.error = verdict.error}))
            transactions_->on_sequence_lost();
        // It leaves the gap in the sequence, so the next transaction in this partition fails too.
        return give_up(queue, *batch, verdict.error, false);
    }
    // If the retries are used up nobody knows whether the sequence was taken; only a final refusal
    // leaves a gap for certain.
    give_up(queue, *batch, verdict.error, has_retries_left(*batch));
    if (options_.config.enable_idempotence && ends_idempotent_producer(verdict.error))
        fail_all(verdict.error);
}

bool Producer::has_retries_left(const ProducerBatch& batch) const {
    return batch.attempts - 1 < options_.config.retries;
}

bool Producer::can_retry(PartitionQueue& queue, const ProducerBatch& batch,
                         const Verdict& verdict) {
    const Instant expires = batch.created() + options_.config.delivery_timeout;
    if (expires <= env_.clock().now() || !has_retries_left(batch)) return false;
    if (!options_.config.enable_idempotence) return is_retriable(verdict.error);
    if (transactions_ && verdict.error == ErrorCode::out_of_order_sequence_number &&
        !options_.fixes.has(Fix::librdkafka_3575)) {
        transactions_->bump_inside_transaction();
        return true;
    }
    if (has_librdkafka_transactions(options_)) return librdkafka_retries_batch(verdict.error);
    return idempotence_.can_retry(queue.sequence, batch,
                                  BrokerRefusal{verdict.error, verdict.log_start_offset});
}

void Producer::retry(PartitionQueue& queue, std::unique_ptr<ProducerBatch> batch, ErrorCode error) {
    env_.tracer().emit(trace::BatchRetried{queue.name, batch->number(), batch->attempts, error});
    batch->in_retry = true;
    batch->retry_at = env_.clock().now() + backoff_.after(batch->attempts - 1, jitter_);
    put_back(queue, std::move(batch));
}

/// The broker takes no batch of this size. Compressed, it may have grown beyond batch.size, and is
/// cut to that (RecordAccumulator.splitAndReenqueue). Where the topic's max.message.bytes is lower
/// still, the same batch goes out again and again until its delivery time-out: clients cut further
/// only since 4.2 (KAFKA-8350).
void Producer::split(PartitionQueue& queue, const ProducerBatch& batch) {
    auto parts = accumulator_.split(queue, batch);
    if (options_.config.enable_idempotence) {
        idempotence_.forget(queue.sequence, batch);
        for (const auto& part : parts) idempotence_.adopt(queue.sequence, *part);
    }
    for (; !parts.empty(); parts.pop_back()) put_back(queue, std::move(parts.back()));
    accumulator_.end(batch);
}

void Producer::acknowledge(PartitionQueue& queue, const ProducerBatch& batch, Offset base_offset) {
    if (options_.config.acks == 0) base_offset = Offset{-1};
    if (options_.config.enable_idempotence) {
        const Offset last =
            base_offset == Offset{-1} ? base_offset : base_offset + (batch.record_count() - 1);
        idempotence_.acknowledged(queue.sequence, batch, last);
    }
    env_.tracer().emit(
        trace::BatchAcknowledged{queue.name, batch.number(), base_offset, batch.record_count()});
    tell(queue, batch, DeliveryStatus::acknowledged, ErrorCode::none, base_offset);
}

void Producer::give_up(PartitionQueue& queue, const ProducerBatch& batch, ErrorCode error,
                       bool adjust) {
    if (options_.config.enable_idempotence)
        idempotence_.failed(queue.sequence, batch, error, adjust);
    if (transactions_) {
        transactions_->on_send_failed(error);
        rounds_.again();
    }
    const bool unknown = batch.maybe_written && !mutated(Mutant::unknown_told_as_failed);
    env_.tracer().emit(
        trace::BatchFailed{queue.name, batch.number(), batch.record_count(), error,
                           unknown ? trace::Outcome::unknown : trace::Outcome::failed});
    const auto status = mutated(Mutant::failure_told_as_success) ? DeliveryStatus::acknowledged
                        : unknown                                ? DeliveryStatus::unknown
                                                                 : DeliveryStatus::failed;
    tell(queue, batch, status, error, Offset{-1});
}

void Producer::tell(const PartitionQueue& queue, const ProducerBatch& batch, DeliveryStatus status,
                    ErrorCode error, Offset base_offset) {
    accumulator_.end(batch);
    look_again_ = true;
    if (!callbacks_.on_delivery) return;
    callbacks_.on_delivery(Delivery{queue.topic->name, queue.index, batch.number(), batch.runs(),
                                    batch.record_count(), status, error, base_offset});
}

bool Producer::expire_first(PartitionQueue& queue, Instant now, bool sent) {
    auto* first = sent ? (queue.sent.empty() ? nullptr : &queue.sent.front())
                       : (queue.waiting.empty() ? nullptr : &queue.waiting.front());
    if (first == nullptr) return false;
    const Instant expires = (*first)->created() + options_.config.delivery_timeout;
    if (expires > now) {
        wake_at_ = std::min(wake_at_, expires);
        return false;
    }
    const std::unique_ptr<ProducerBatch> batch = std::move(*first);
    if (sent) {
        queue.sent.erase(queue.sent.begin());
        batch->maybe_written = true;  // its request has no answer yet
        accumulator_.keep_until_answered(*batch);
    } else {
        queue.waiting.pop_front();
    }
    const bool resolves = options_.config.enable_idempotence && batch->in_retry;
    give_up(queue, *batch, ErrorCode::request_timed_out, false);
    has_expired_retry_ |= resolves;
    if (resolves) idempotence_.mark_unresolved(queue.sequence, *batch);
    return true;
}

void Producer::expire(Instant now) {
    // By index: an application that is told may send, and so make another queue known.
    for (PartitionQueue* queue = accumulator_.next_busy(0); queue != nullptr;
         queue = accumulator_.next_busy(queue->place + 1))
        while (expire_first(*queue, now, true) || expire_first(*queue, now, false)) rounds_.again();
}

void Producer::fail_all(ErrorCode error) {
    fatal_ = error;
    rounds_.hold([&] {
        // By index: an application that is told may send, and so make another queue known.
        for (std::size_t i = 0; i < accumulator_.queues().size(); ++i) {
            PartitionQueue& queue = *accumulator_.queues()[i];
            for (; !queue.sent.empty(); queue.sent.erase(queue.sent.begin())) {
                queue.sent.front()->maybe_written = true;
                accumulator_.keep_until_answered(*queue.sent.front());
                give_up(queue, *queue.sent.front(), error, false);
            }
            for (; !queue.waiting.empty(); queue.waiting.pop_front())
                give_up(queue, *queue.waiting.front(), error, false);
        }
    });
    run();
}

void Producer::check_flushed() {
    if (on_flushed_.empty()) return;
    if (!accumulator_.is_flushed()) return;
    std::vector<std::function<void()>> done = std::exchange(on_flushed_, {});
    for (const auto& tell_application : done) tell_application();
}

}  // namespace brokerscope::core
