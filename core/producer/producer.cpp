#include "core/producer/producer.h"

#include "core/client/client_setup.h"
#include "core/producer/transaction_manager.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

NetworkClientConfig Producer::network_of(const ProducerOptions& options) {
    NetworkClientConfig network =
        network_config(options.config.client, options.client_id, options.caps, "producer");
    network.in_flight_max = options.config.max_in_flight_requests_per_connection;
    network.notices_timeouts_late = options.profile == ClientProfile::java;
    return network;
}

Producer::Producer(Env& env, ProducerOptions options, ProducerCallbacks callbacks)
    : env_(env),
      options_(std::move(options)),
      callbacks_(std::move(callbacks)),
      network_(env, network_of(options_)),
      metadata_(env, network_,
                metadata_config(options_.config.client, options_.bootstrap, "producer",
                                options_.fixes, true),
                [this] {
                    if (options_.forgets_missing_topics) accumulator_.forget_missing_topics();
                    accumulator_.learn_partitions();
                    look_again_ = true;
                    run();
                }),
      accumulator_(env, options_.config, options_.fixes, options_.profile, metadata_),
      backoff_(options_.config.client.retry_backoff, options_.config.client.retry_backoff_max),
      jitter_(env.random("producer/backoff")),
      wake_(env.clock(), [this] { on_wake_timer(); }),
      identify_again_(env.clock(), [this] { run(); }),
      block_timer_(env.clock(), [this] { on_block_expired(); }),
      close_timer_(env.clock(), [this] { fail_all(ErrorCode::unknown_server_error); }) {
    network_.on_change([this] {
        metadata_.poll();
        run();
    });
    if (!options_.config.transactional_id.empty()) open_transactions();
}

Producer::~Producer() = default;

void Producer::start() {
    metadata_.poll();
    run();
}

ErrorCode Producer::refusal(const ProducerRecord& record) {
    if (fatal_ != ErrorCode::none) return fatal_;
    if (transactions_ && transactions_->send_error() != ErrorCode::none)
        return transactions_->send_error();
    if (has_waited_too_long(record)) return ErrorCode::request_timed_out;
    // BufferPool.allocate: an IllegalArgumentException, which no code of Kafka's names.
    if (options_.config.batch_size > options_.config.buffer_memory)
        return ErrorCode::unknown_server_error;
    const auto size = static_cast<std::int64_t>(size_bound(record));
    const bool too_large =
        size > options_.config.max_request_size || size > options_.config.buffer_memory;
    return too_large ? ErrorCode::message_too_large : ErrorCode::none;
}

bool Producer::has_waited_too_long(const ProducerRecord& record) {
    const auto waiting = blocked_until_.find(record.number);
    if (waiting == blocked_until_.end() || waiting->second > env_.clock().now()) return false;
    blocked_until_.erase(waiting);
    return true;
}

SendResult Producer::refuse(const ProducerRecord& record, std::size_t accepted, ErrorCode error) {
    accumulator_.report_sent();
    env_.tracer().emit(trace::RecordRefused{record.number, 1, error});
    if (transactions_) {
        blocked_until_.erase(record.number);
        transactions_->on_send_failed(error);
    }
    return SendResult{SendStatus::refused, accepted, error};
}

SendResult Producer::send(Topic to, std::span<const ProducerRecord> records) {
    ASSERT(!closing_, "send() after close()");
    for (std::size_t i = 0; i < records.size(); ++i) {
        const ErrorCode why_not = refusal(records[i]);
        if (why_not != ErrorCode::none) return refuse(records[i], i, why_not);
        const Appended appended = accumulator_.append(to, records[i]);
        if (appended == Appended::queue_full) return refuse(records[i], i, ErrorCode::queue_full);
        if (appended == Appended::blocked) {
            accumulator_.report_sent();
            if (options_.config.max_block.ns <= 0) {
                accumulator_.forget_shortage();
                return refuse(records[i], i, ErrorCode::request_timed_out);
            }
            block(records[i]);
            return SendResult{SendStatus::blocked, i, ErrorCode::none};
        }
        if (!blocked_until_.empty()) blocked_until_.erase(records[i].number);
        // As Kafka's sender thread, which is woken for a new batch and for a full one.
        if (appended == Appended::yes_and_wake) run();
    }
    accumulator_.report_sent();
    return SendResult{SendStatus::accepted, records.size(), ErrorCode::none};
}

void Producer::block(const ProducerRecord& record) {
    blocked_until_.try_emplace(record.number, env_.clock().now() + options_.config.max_block);
    watch_blocked();
    run();  // waiting for memory makes every batch sendable
}

/// The timer goes for the first of those whose time is not over.
void Producer::watch_blocked() {
    Instant next = Instant::never();
    for (const auto& [record, until] : blocked_until_)
        if (until > env_.clock().now()) next = std::min(next, until);
    if (next != Instant::never() && next < block_timer_.due()) block_timer_.arm_at(next);
}

void Producer::on_block_expired() {
    accumulator_.forget_shortage();
    watch_blocked();
    callbacks_.on_writable();
}

void Producer::unblock() {
    if (blocked_until_.empty()) return;
    accumulator_.forget_shortage();
    callbacks_.on_writable();
}

void Producer::flush(std::function<void()> on_flushed) {
    accumulator_.flush();
    on_flushed_.push_back(std::move(on_flushed));
    run();
}

/// KafkaProducer.close(Duration): within no time nothing more is even tried.
void Producer::close(std::function<void()> on_closed, std::optional<Duration> timeout) {
    ASSERT(!closing_);
    closing_ = true;
    on_all_closed_ = std::move(on_closed);
    if (timeout && *timeout <= Duration{}) return fail_all(ErrorCode::unknown_server_error);
    if (timeout) close_timer_.arm(*timeout);
    run();
}

}  // namespace brokerscope::core
