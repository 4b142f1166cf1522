#include "sim/world/app/consumers/consuming.h"

#include "core/base/hash.h"
#include "sim/scenario/draw.h"
#include "sim/scenario/settings/client_config.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;
using scenario::OnError;

namespace {

/// How long an application waits before it tries a record again that failed.
constexpr core::Duration retry_pause = core::milliseconds(100);

bool skips_crc_checks(const scenario::Settings& consumer) {
    const auto found = consumer.find("check.crcs");
    return found != consumer.end() && found->second == "false";
}

}  // namespace

/// One thread: a queue of its own, one job at a time.
class ConsumingApplication::Worker {
public:
    Worker(ConsumingApplication& application, std::int32_t index, core::Clock& work_clock)
        : application_(application),
          index_(index),
          work_clock_(work_clock),
          timer_(work_clock, [this] { on_time(); }),
          pause_(application.env_.clock(), [this] { on_pause_ended(); }) {}

    void enqueue(Job job) {
        queue_.push_back(std::move(job));
        work();
    }

    /// Takes the next job, of its own queue or the shared one, and so on while jobs take no time.
    void work() {
        if (working_) return;
        working_ = true;
        while (!job_ && take_next()) {
            const core::Duration time = application_.takes(*job_);
            if (time > core::Duration{0}) {
                timer_.arm(time);
                break;
            }
            finish();
        }
        working_ = false;
        application_.flush_if_idle();
    }

    std::size_t drop_queue() { return std::exchange(queue_, {}).size(); }

private:
    bool take_next() {
        while (!application_.is_held()) {
            std::deque<Job>& queue = queue_.empty() ? application_.shared_queue_ : queue_;
            if (queue.empty()) return false;
            Job job = std::move(queue.front());
            queue.pop_front();
            if (application_.park_behind(job)) continue;
            job_ = std::move(job);
            tracer().emit(trace::RecordTaken{job_->partition, job_->offset, index_});
            if (application_.sink_ == nullptr ||
                application_.sink_->begin(job_->item()) != SinkAnswer::known)
                return true;
            tracer().emit(trace::RecordRecognised{job_->partition, job_->offset, index_});
            succeed();
        }
        return false;
    }

    void on_time() {
        finish();
        work();
        application_.on_finished();
    }

    void finish() {
        const SinkAnswer outcome =
            application_.fails(*job_) ? SinkAnswer::failed : application_.write(*job_);
        if (outcome == SinkAnswer::known)
            tracer().emit(trace::RecordRecognised{job_->partition, job_->offset, index_});
        if (outcome == SinkAnswer::fresh && application_.effect_ != trace::Name{})
            tracer().emit(
                trace::RecordEffect{job_->partition, job_->offset, application_.effect_, index_});
        if (outcome != SinkAnswer::failed && application_.emitter_ && job_) {
            const Job done = std::move(*job_);
            job_.reset();
            return application_.emit(done, index_);
        }
        if (outcome != SinkAnswer::failed) return succeed();
        tracer().emit(trace::RecordProcessed{job_->partition, job_->offset, index_, true});
        recover();
    }

    void succeed() {
        tracer().emit(trace::RecordProcessed{job_->partition, job_->offset, index_, false});
        end_job(true);
    }

    /// The record failed. What stays with this worker keeps waiting whatever is behind it, and an
    /// application that ends does not go past it.
    void recover() {
        const OnError rule = application_.spec_.process.on_error;
        if (rule == OnError::skip) return end_job(true);
        if (rule == OnError::release) return end_job(true, core::AcknowledgeType::release);
        if (rule == OnError::reject) return end_job(true, core::AcknowledgeType::reject);
        if (rule == OnError::park_key) return application_.park(*std::exchange(job_, std::nullopt));
        if (application_.stopped_) {
            application_.drop_queued();
            return end_job(false);
        }
        if (rule == OnError::stop) {
            end_job(false);
            return application_.give_up();
        }
        if (rule == OnError::dead_letter && !application_.is_dead_letter(*job_))
            return application_.write_dead_letter(*job_, [this] {
                end_job(true);
                work();
                application_.on_finished();
            });
        retry();
    }

    /// The next attempt overlaps the pause, and a slow CPU stretches only the attempt.
    void retry() {
        ASSERT(job_.has_value());
        const core::Duration time = application_.takes(*job_);
        if (time >= retry_pause) return timer_.arm(time);
        retry_done_ = work_clock_.now() + time;
        pause_.arm(retry_pause);
    }

    void on_pause_ended() {
        if (work_clock_.now() < retry_done_) return timer_.arm_at(retry_done_);
        on_time();
    }

    void end_job(bool done, core::AcknowledgeType type = core::AcknowledgeType::accept) {
        if (const auto job = std::exchange(job_, std::nullopt))
            application_.on_job_ended(*job, done, type);
    }
    core::Tracer& tracer() { return application_.env_.tracer(); }

    ConsumingApplication& application_;
    std::int32_t index_;
    std::deque<Job> queue_;
    std::optional<Job> job_;
    bool working_ = false;
    core::Clock& work_clock_;
    core::Timer timer_;
    core::Timer pause_;
    core::Instant retry_done_;  ///< on the work clock
};

ConsumingApplication::ConsumingApplication(core::Env& env, ConsumingParts parts,
                                           const scenario::ConsumerSpec& spec)
    : env_(env),
      spec_(spec),
      records_(parts.records),
      in_group_(!spec.group().empty() && !spec.is_share),
      instance_id_(parts.consumer.config.group_instance_id),

      sink_(parts.sink),

      looks_at_keys_(spec.process.threads_by == scenario::ThreadsBy::key ||
                     spec.process.on_error == OnError::park_key),
      looks_at_records_(RecordDirectory::is_needed(spec)),
      chance_(env.random("process")),
      try_parked_(env.clock(), [this] { try_parked(); }),
      gives_up_(env.clock(),
                [this] {
                    drop_queued();
                    shut_down([] {});
                }),
      retry_commit_(env.clock(), [this] { retry_commit(); }),
      stores_offsets_(in_group_ && !scenario::stores_offsets_when_polled(spec.config)),
      verifies_batches_(skips_crc_checks(spec.config)) {
    if (spec.is_share) {
        share_ = std::make_unique<core::ShareConsumer>(env, std::move(parts.consumer), callbacks());
        source_ = share_.get();
    } else {
        consumer_ = std::make_unique<core::Consumer>(env, std::move(parts.consumer), callbacks());
        committer_ = std::make_unique<Committer>(*consumer_, spec.process.commit);
        committer_->on_failure([this](core::ErrorCode error) { on_commit_failed(error); });
        source_ = consumer_.get();
    }
    effect_ = env.tracer().intern(spec.process.effect);
    if (parts.output) open_output(std::move(*parts.output), parts.numbers);

    for (std::int32_t i = 0; i < spec.process.threads; ++i)
        workers_.push_back(std::make_unique<Worker>(*this, i, parts.work_clock));
}

ConsumingApplication::~ConsumingApplication() = default;

void ConsumingApplication::start() {
    if (dead_letters_) dead_letters_->start();
    if (emitter_) emitter_->start();
    // A transactional application first fences its predecessor, which decides the open transaction.
    if (!emitter_ || !emitter_->is_transactional()) begin_to_read();
}

void ConsumingApplication::begin_to_read() {
    is_reading_ = true;
    if (spec_.process.commit.rescan) take_up_left_work();
    if (!spec_.subscribe.empty())
        return source_->subscribe({spec_.subscribe.begin(), spec_.subscribe.end()});
    std::vector<core::Consumer::Assignment> assignments;
    for (const core::TopicPartition& partition : spec_.assign)
        assignments.push_back({.partition = partition});
    consumer_->assign(assignments);
    seek(spec_.assign);
}

void ConsumingApplication::run() {
    if (std::exchange(running_, true)) return;
    while (is_free() && advance()) {
    }
    running_ = false;
}

/// One turn; false: it waits, for records or for an answer.
bool ConsumingApplication::advance() {
    const bool after = spec_.process.commit.when == scenario::Commit::When::after;
    if (commits() && after && !told_ && spec_.process.commit.every == 0 && committer_->has_news()) {
        commit_after_work();
        return true;
    }
    const std::vector<core::PolledRecords> polled = source_->poll();
    if (polled.empty()) return false;
    if (share_) on_acquired();
    if (!spec_.process.given) return true;
    if (!can_read(polled)) {
        stop(core::ErrorCode::corrupt_message);
        return false;
    }
    told_ = false;
    const bool tells_first = commits() && !after;
    held_ |= tells_first;
    for (const core::PolledRecords& part : polled) take(part);
    if (tells_first) commit_before_work(polled);
    wake_workers();
    return true;
}

bool ConsumingApplication::can_read(const std::vector<core::PolledRecords>& polled) {
    if (!verifies_batches_ || !reads_contents()) return true;
    return std::ranges::all_of(polled, [&](const core::PolledRecords& part) {
        return part.range.for_each(scratch_, [](const core::RecordView&) {}).has_value();
    });
}

void ConsumingApplication::take(const core::PolledRecords& polled) {
    const core::FetchedRange& range = polled.range;
    const trace::Partition partition{env_.tracer().intern(polled.partition.topic),
                                     polled.partition.partition};
    std::vector<std::uint64_t> keys;
    const bool has_output = output_producer() != nullptr;
    std::vector<Details> contents;
    if (looks_at_keys_ || has_output) {
        const auto read = range.for_each(scratch_, [&](const core::RecordView& record) {
            if (looks_at_keys_) keys.push_back(record.key ? core::hash64(*record.key) : 0);
            if (!has_output) return;
            Details& copy = contents.emplace_back();
            if (record.key) copy.key.emplace(record.key->begin(), record.key->end());
            if (record.value) copy.value.emplace(record.value->begin(), record.value->end());
            copy.timestamp = record.timestamp;
        });
        ASSERT(read.has_value(), "a batch that the consumer accepted cannot be read");
    }
    if (in_group_) committer_->on_polled(polled.partition, range.offset, range.count, range.epoch);
    const core::TopicPartition& place = *places_.insert(polled.partition).first;
    for (std::int32_t i = 0; i < range.count; ++i) {
        Job job{.partition = partition, .place = &place, .offset = range.offset + i};
        if (looks_at_keys_) job.key = keys[static_cast<std::size_t>(i)];
        if (looks_at_records_ || has_output) {
            Details details;
            if (has_output) details = std::move(contents[static_cast<std::size_t>(i)]);
            if (looks_at_records_)
                details.record =
                    records_.find(partition, range.batch_offset, range.content, range.place() + i);
            job.details = std::make_shared<const Details>(std::move(details));
        }
        ++in_work_;
        hand_out(std::move(job));
    }
}

void ConsumingApplication::on_finished() {
    if (closing_ && in_work_ == 0 && !blocked_) {
        // Who commits when partitions go does so on closing, too. The others end their last turn.
        const bool after = spec_.process.commit.when == scenario::Commit::When::after;
        const bool tells = after && !spec_.process.commits_on_revoke && !told_;
        return tells && commits() && committer_->has_news() ? commit_after_work() : close();
    }
    run();
}

bool ConsumingApplication::is_done() const {
    const bool waits = !parking_.empty() && !stopped_;
    return in_work_ == 0 && !waits && !blocked_ && (share_ || committer_->open() == 0) &&
           !retry_commit_.armed();
}

void ConsumingApplication::hand_out(Job job) {
    if (spec_.process.threads_by == scenario::ThreadsBy::record)
        shared_queue_.push_back(std::move(job));
    else
        workers_[worker_of(job)]->enqueue(std::move(job));
}

void ConsumingApplication::wake_workers() {
    for (const auto& worker : workers_) worker->work();
}

void ConsumingApplication::drop_queued() {
    std::size_t dropped = std::exchange(shared_queue_, {}).size();
    for (const auto& worker : workers_) dropped += worker->drop_queue();
    in_work_ -= static_cast<std::int64_t>(dropped);
}

std::size_t ConsumingApplication::worker_of(const Job& job) const {
    const std::uint64_t by = spec_.process.threads_by == scenario::ThreadsBy::key
                                 ? job.key
                                 : static_cast<std::uint64_t>(job.partition.index);
    return static_cast<std::size_t>(by % workers_.size());
}

core::Duration ConsumingApplication::takes(const Job& job) {
    for (const scenario::Takes& takes : spec_.process.takes)
        if (!takes.record || job.is(*takes.record)) return draw(takes.is, chance_);
    return core::Duration{0};
}

bool ConsumingApplication::fails(const Job& job) const {
    const core::Instant now = env_.clock().now();
    return std::ranges::any_of(spec_.process.fails, [&](const scenario::Fails& fails) {
        return job.is(fails.record) && (!fails.until || now < core::Instant{0} + *fails.until);
    });
}

/// The effect itself. With the output goes, where the scenario says so, how far everything is done
/// once this record is.
SinkAnswer ConsumingApplication::write(const Job& job) {
    if (sink_ == nullptr) return SinkAnswer::fresh;
    std::optional<core::Offset> next;
    if (spec_.process.commit.when == scenario::Commit::When::with_output)
        next = committer_->next_after(*job.place, job.offset);
    return sink_->finish(job.item(), next);
}

/// `done`: it need not come again.
void ConsumingApplication::on_job_ended(const Job& job, bool done, core::AcknowledgeType type) {
    --in_work_;
    if (share_) {
        has_unfinished_ |= !done;
        if (done) acknowledge(job, type);
        return;
    }
    if (job.parked) {
        told_ = false;
        leave_parking(job);
    }
    // Who hands over tells its group at every poll, and once more when all is done.
    if (spec_.process.hands_over && in_work_ == 0) told_ = false;
    const bool after = spec_.process.commit.when == scenario::Commit::When::after;
    const bool is_due = done && in_group_ && committer_->on_finished(*job.place, job.offset);
    if (done && stores_offsets_) consumer_->store(committer_->finished(*job.place));
    if (is_due && commits() && after) commit_midway();
}

/// Without a key a record has no order to keep: it waits alone.
std::uint64_t ConsumingApplication::parking_key(const Job& job) const {
    if (job.key != 0) return job.key;
    const std::uint64_t place =
        core::hash_step(job.partition.topic.value, static_cast<std::uint64_t>(job.partition.index));
    return core::hash_step(place, static_cast<std::uint64_t>(job.offset.value));
}

bool ConsumingApplication::park_behind(const Job& job) {
    if (job.parked || !parking_.holds(parking_key(job))) return false;
    park(job);
    return true;
}

void ConsumingApplication::park(Job job) {
    const std::uint64_t key = parking_key(job);
    if (!try_parked_.armed()) try_parked_.arm(retry_pause);
    --in_work_;
    if (job.parked) return parking_.on_failed(key);  // it stays where it is
    env_.tracer().emit(trace::RecordParked{job.partition, job.offset});
    job.parked = true;
    parking_.park(key, std::move(job));
}

void ConsumingApplication::try_parked() {
    if (stopped_) return;
    for (Job& head : parking_.take_heads()) {
        ++in_work_;
        hand_out(std::move(head));
    }
    wake_workers();
    on_finished();
}

void ConsumingApplication::give_up(core::ErrorCode error) {
    if (std::exchange(stopped_, true)) return;
    env_.tracer().emit(trace::ApplicationStopped{error});
    gives_up_.arm(core::Duration{0});
}

void ConsumingApplication::leave_parking(const Job& job) {
    for (Job& next : parking_.on_succeeded(parking_key(job))) {
        ++in_work_;
        hand_out(std::move(next));
    }
}

bool ConsumingApplication::handles(core::ConnectionId connection) const {
    return source_->handles(connection) ||
           (output_producer() != nullptr && output_producer()->handles(connection));
}

void ConsumingApplication::on_connected(core::ConnectionId connection) {
    if (source_->handles(connection))
        return source_->network_of(connection).on_connected(connection);
    output_producer()->on_connected(connection);
}

void ConsumingApplication::on_frame(core::ConnectionId connection, const core::Frame& frame) {
    if (source_->handles(connection))
        return source_->network_of(connection).on_frame(connection, frame);
    output_producer()->on_frame(connection, frame);
}

void ConsumingApplication::on_closed(core::ConnectionId connection, core::CloseReason reason) {
    if (source_->handles(connection))
        return source_->network_of(connection).on_closed(connection, reason);
    output_producer()->on_closed(connection, reason);
}

void ConsumingApplication::shut_down(std::function<void()> done) {
    if (left_) return done();
    stopped_ = true;
    closing_ = std::move(done);
    if (emitter_ && emitter_->is_transactional()) flush_if_idle();
    if (in_group_ || share_) return on_finished();  // everything that was polled is finished first
    drop_queued();
    if (emitter_) return on_finished();  // a worker may still emit a record
    consumer_->close();
    left_ = true;
    close_output(std::exchange(closing_, nullptr));
}

}  // namespace brokerscope::sim
