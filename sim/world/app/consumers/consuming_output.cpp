// The records that a consuming application writes: its output, and dead letters.

#include "sim/world/app/consumers/consuming.h"

#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

void ConsumingApplication::open_output(core::ProducerOptions options, Outbox& numbers) {
    const scenario::Process& process = spec_.process;
    if (!process.dead_letter.empty())
        dead_letter_topic_ = env_.tracer().intern(process.dead_letter);
    if (process.emit.empty()) {
        dead_letters_ =
            std::make_unique<DeadLetters>(env_, std::move(options), process.dead_letter, numbers);
        return;
    }
    const bool is_transactional = !options.config.transactional_id.empty();
    // Closing the consumer could commit records whose output is missing, so the process exits.
    emitter_ =
        std::make_unique<Emitter>(env_, std::move(options), numbers, [this](core::ErrorCode error) {
            stopped_ = true;
            env_.tracer().emit(trace::ApplicationStopped{error});
            env_.exit();
        });
    if (!is_transactional) return;
    const auto on_ready = [this] {
        if (!is_reading_ && !stopped_) return begin_to_read();
        wake_workers();
        on_finished();
    };
    emitter_->use_transactions({.on_ready = on_ready, .on_aborted = [this] { on_aborted(); }});
}

core::Producer* ConsumingApplication::output_producer() const {
    if (emitter_) return &emitter_->producer();
    return dead_letters_ ? &dead_letters_->producer() : nullptr;
}

void ConsumingApplication::close_output(std::function<void()> done) {
    if (emitter_) return emitter_->close(std::move(done));
    if (dead_letters_) return dead_letters_->close(std::move(done));
    done();
}

OutputRecord ConsumingApplication::output_of(const Job& job) {
    ASSERT(job.details != nullptr);
    return {job.partition, job.offset, job.details->key, job.details->value,
            job.details->timestamp};
}

void ConsumingApplication::write_dead_letter(const Job& job, std::function<void()> on_written) {
    OutputRecord record = output_of(job);
    if (emitter_)
        return emitter_->send_dead_letter(spec_.process.dead_letter, std::move(record),
                                          std::move(on_written));
    dead_letters_->send(
        {record.partition, record.offset, std::move(record.key), std::move(record.value)},
        std::move(on_written));
}

/// The worker continues, but the record counts as processed, and can be committed, only once its
/// output is acknowledged.
void ConsumingApplication::emit(const Job& job, std::int32_t worker) {
    if (emitter_->is_transactional()) in_transaction_[*job.place] = job.offset + 1;
    emitter_->emit(spec_.process.emit, output_of(job), [this, job, worker] {
        const bool failed = emitter_->is_aborted();
        env_.tracer().emit(trace::RecordProcessed{job.partition, job.offset, worker, failed});
        on_job_ended(job, !failed || !spec_.process.rewinds);
        if (emitter_->is_transactional()) return;  // it continues when the next may begin
        wake_workers();
        on_finished();
    });
}

void ConsumingApplication::end_transaction() {
    std::optional<core::TransactionOffsets> offsets;
    if (spec_.process.commit.when == scenario::Commit::When::in_transaction) {
        const core::MemberIdentity member = consumer_->group_metadata();
        offsets = {.group_id = spec_.group(),
                   .generation = member.generation,
                   .member_id = member.member_id};
        if (!instance_id_.empty() && !spec_.subscribe.empty())
            offsets->group_instance_id = instance_id_;
        offsets->offsets = in_transaction_;
    }
    in_transaction_.clear();
    emitter_->end_transaction(std::move(offsets), spec_.process.abort);
}

/// An abort undoes the output and the offsets, but does not move the consumer back.
void ConsumingApplication::on_aborted() {
    if (!spec_.process.rewinds) return;
    drop_queued();
    for (const core::TopicPartition& partition : consumer_->assignment()) {
        const auto from = committer_->first_unfinished(partition);
        if (!from) continue;
        committer_->forget({partition});
        consumer_->seek(partition, *from);
    }
}

bool ConsumingApplication::awaits_output() const {
    using When = scenario::Commit::When;
    const scenario::Commit& commit = spec_.process.commit;
    if (!emitter_ || share_) return false;
    return emitter_->is_between_transactions() ||
           ((commit.when == When::after || commit.when == When::in_transaction) &&
            commit.every > 0 && emitter_->pending() >= committer_->until_due());
}

void ConsumingApplication::flush_if_idle() {
    if (!emitter_ || emitter_->pending() == 0 || emitter_->is_between_transactions()) return;
    if (emitter_->pending() < in_work_ && !awaits_output()) return;
    if (emitter_->is_transactional()) return end_transaction();
    emitter_->flush();
}

}  // namespace brokerscope::sim
