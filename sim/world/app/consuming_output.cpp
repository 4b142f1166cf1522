// The records that a consuming application writes: its output, and dead letters.

#include "sim/world/app/consuming.h"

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
    // Closing the consumer could commit records whose output is missing, so the process exits.
    emitter_ =
        std::make_unique<Emitter>(env_, std::move(options), numbers, [this](core::ErrorCode error) {
            stopped_ = true;
            env_.tracer().emit(trace::ApplicationStopped{error});
            env_.exit();
        });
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
    OutputRecord output{.partition = job.partition, .offset = job.offset};
    ASSERT(job.details != nullptr);
    if (const auto& stored = job.details->stored)
        return {job.partition, job.offset, stored->key, stored->value, stored->timestamp};
    const auto& input = job.details->bytes;
    ASSERT(input.has_value(), "an application with output keeps its input");
    const auto read = input->for_each(scratch_, [&](const core::RecordView& record) {
        if (record.key) output.key = core::Bytes(record.key->begin(), record.key->end());
        if (record.value) output.value = core::Bytes(record.value->begin(), record.value->end());
        output.timestamp = record.timestamp;
    });
    ASSERT(read.has_value(), "`take` has read this batch");
    return output;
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
    emitter_->emit(spec_.process.emit, output_of(job), [this, job, worker] {
        env_.tracer().emit(trace::RecordProcessed{job.partition, job.offset, worker, false});
        on_job_ended(job, true);
        wake_workers();
        on_finished();
    });
}

bool ConsumingApplication::awaits_output() const {
    const scenario::Commit& commit = spec_.process.commit;
    return emitter_ && commit.when == scenario::Commit::When::after && commit.every > 0 &&
           emitter_->pending() >= committer_.until_due();
}

void ConsumingApplication::flush_if_idle() {
    if (emitter_ && emitter_->pending() > 0 && (emitter_->pending() >= in_work_ || awaits_output()))
        emitter_->flush();
}

}  // namespace brokerscope::sim
