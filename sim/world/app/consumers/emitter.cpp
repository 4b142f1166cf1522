#include "sim/world/app/consumers/emitter.h"

#include "core/base/hash.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

Emitter::Emitter(core::Env& env, core::ProducerOptions options, Outbox& numbers,
                 std::function<void(core::ErrorCode)> on_failed)
    : env_(env),
      producer_(env, std::move(options),
                {.on_delivery = [this](const core::Delivery& delivery) { on_delivery(delivery); },
                 .on_writable = [this] { pump(); }}),
      numbers_(numbers),
      on_failed_(std::move(on_failed)),
      report_(env.clock(), [this] { report(); }) {}

void Emitter::use_transactions(TransactionHooks hooks) {
    transactor_.emplace(
        env_, producer_,
        Transactor::Hooks{
            .on_ready = std::move(hooks.on_ready),
            .on_ended = [this, on_aborted = std::move(hooks.on_aborted)](
                            bool committed,
                            core::ErrorCode) { on_transaction_ended(committed, on_aborted); },
            .on_fatal = [this](core::ErrorCode error) { fail(error); }});
}

void Emitter::start() {
    producer_.start();
    if (transactor_) transactor_->start();
}

bool Emitter::is_between_transactions() const {
    return transactor_ && (end_ || (!transactor_->is_ready() && !transactor_->is_open()));
}

void Emitter::end_transaction(std::optional<core::TransactionOffsets> offsets,
                              const std::vector<std::int64_t>& aborts) {
    if (!transactor_) return;
    const bool is_scripted = std::ranges::find(aborts, transactor_->count()) != aborts.end();
    end_ = [this, &transactor = *transactor_, offsets = std::move(offsets), is_scripted] {
        if (is_scripted || send_error_ != core::ErrorCode::none)
            return transactor.abort(send_error_);
        transactor.commit(offsets);
    };
    pump();
}

void Emitter::on_transaction_ended(bool committed, const std::function<void()>& on_aborted) {
    // The same input would make the same record again.
    if (std::exchange(send_error_, core::ErrorCode::none) == core::ErrorCode::message_too_large)
        return fail(core::ErrorCode::message_too_large);
    is_aborted_ = !committed;
    if (is_aborted_) on_aborted();
    sent_ = 0;
    for (const Pending& record : std::exchange(pending_, {})) record.on_written();
    is_aborted_ = false;
}

void Emitter::on_send_failed(core::ErrorCode error) {
    if (!transactor_) return fail(error);
    if (send_error_ == core::ErrorCode::none) send_error_ = error;
}

/// The checks recognize an emitted record by its `record.made`, which a dead letter lacks.
void Emitter::emit(const std::string& topic, OutputRecord record,
                   std::function<void()> on_written) {
    if (transactor_ && !transactor_->open()) return;  // the application is about to stop
    const trace::RecordNumber number{numbers_.make(0)};
    env_.tracer().emit(trace::RecordMade{number, record.key ? core::hash64(*record.key) : 0, 0});
    if (record.key && !record.value) env_.tracer().emit(trace::TombstoneMade{number});
    add(number.value, topic, std::move(record), std::move(on_written));
}

void Emitter::send_dead_letter(const std::string& topic, OutputRecord record,
                               std::function<void()> on_written) {
    record.timestamp.reset();
    add(numbers_.make(0), topic, std::move(record), std::move(on_written));
    flush();
}

void Emitter::add(std::int64_t number, const std::string& topic, OutputRecord record,
                  std::function<void()> on_written) {
    env_.tracer().emit(
        trace::RecordDerived{trace::RecordNumber{number}, record.partition, record.offset});
    pending_.push_back({number, producer_.topic(topic), std::move(record), std::move(on_written)});
    pump();
}

void Emitter::flush() {
    is_flushing_ = true;
    pump();
}

void Emitter::pump() {
    if (std::exchange(is_pumping_, true)) return;
    while (sent_ < pending_.size() && !has_failed_) {
        const Pending& next = pending_[sent_];
        core::ProducerRecord record{.number = trace::RecordNumber{next.number},
                                    .timestamp = next.record.timestamp};
        if (next.record.key) record.key = *next.record.key;
        if (next.record.value) record.value = *next.record.value;
        const core::SendResult result = producer_.send(next.topic, record);
        if (result.status == core::SendStatus::blocked) break;  // until `on_writable`
        if (result.status == core::SendStatus::refused) on_send_failed(result.error);
        ++sent_;
    }
    is_pumping_ = false;
    if (end_ && sent_ == pending_.size()) std::exchange(end_, nullptr)();
    if (!has_failed_ && sent_ == pending_.size() && std::exchange(is_flushing_, false))
        producer_.flush([] {});
}

void Emitter::on_delivery(const core::Delivery& delivery) {
    if (delivery.status != core::DeliveryStatus::acknowledged)
        return on_send_failed(delivery.error);
    if (transactor_) return;
    for (const core::RecordRun& run : delivery.runs)
        for (std::int64_t i = 0; i < run.count; ++i) {
            const std::int64_t index = run.first.value + i - pending_.front().number;
            pending_[static_cast<std::size_t>(index)].is_acknowledged = true;
        }
    if (!report_.armed()) report_.arm(core::Duration{0});
}

void Emitter::fail(core::ErrorCode error) {
    if (!std::exchange(has_failed_, true)) on_failed_(error);
}

void Emitter::report() {
    while (!has_failed_ && !pending_.empty() && pending_.front().is_acknowledged) {
        const std::function<void()> on_written = std::move(pending_.front().on_written);
        pending_.pop_front();
        --sent_;
        on_written();
    }
    if (on_closed_ && pending_.empty()) producer_.close(std::exchange(on_closed_, nullptr));
}

void Emitter::close(std::function<void()> done) {
    on_closed_ = std::move(done);
    flush();
    if (!report_.armed()) report_.arm(core::Duration{0});
}

}  // namespace brokerscope::sim
