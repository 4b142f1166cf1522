// What a consuming application has to do with its group: commits, and partitions that come and go.

#include "sim/world/app/consumers/consuming.h"

#include "core/base/hash.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;
using When = scenario::Commit::When;

namespace {
constexpr core::Duration commit_retry_pause = core::milliseconds(100);
}

core::ConsumerCallbacks ConsumingApplication::callbacks() {
    core::ConsumerCallbacks callbacks{
        .on_available = [this] { run(); },
        .on_error = [this](const core::TopicPartition&, core::ErrorCode error) { stop(error); }};
    callbacks.on_group_error = [this](core::ErrorCode error) { stop(error); };
    if (!in_group_) return callbacks;
    callbacks.ownership = {
        .on_assigned = [this](const core::PartitionList& partitions) { on_assigned(partitions); },
        .on_revoked = [this](const core::PartitionList& partitions,
                             core::Done done) { on_revoked(partitions, std::move(done)); },
        .on_lost =
            [this](const core::PartitionList& partitions, const core::Done& done) {
                let_go(partitions);
                done();
            }};

    return callbacks;
}

/// What Kafka's consumer throws ends the application.
void ConsumingApplication::stop(core::ErrorCode error) {
    if (share_) return give_up(error);
    if (std::exchange(stopped_, true)) return;
    env_.tracer().emit(trace::ApplicationStopped{error});
}

/// Does the application itself tell its group how far it is?
bool ConsumingApplication::commits() const {
    const When when = spec_.process.commit.when;
    return in_group_ && spec_.process.given &&
           (when == When::after || when == When::before || when == When::stored);
}

/// What an earlier life stored and did not finish. It was committed then.
void ConsumingApplication::take_up_left_work() {
    if (sink_ == nullptr) return;
    for (const WorkItem& item : sink_->left()) {
        ++in_work_;
        hand_out(
            Job{.partition = {env_.tracer().intern(item.partition.topic), item.partition.partition},
                .place = &*places_.insert(item.partition).first,
                .offset = item.offset,
                .key = item.key && looks_at_keys_ ? core::hash64(*item.key) : 0,
                .details = std::make_shared<const Details>(
                    Details{item.record, item.key, item.value, item.timestamp})});
    }
    wake_workers();
}

/// `commit: stored`: from now on the application's own database keeps them.
bool ConsumingApplication::store(const std::vector<core::PolledRecords>& polled) {
    std::vector<WorkItem> items;
    for (const core::PolledRecords& part : polled) {
        const core::FetchedRange& range = part.range;
        const trace::Partition partition{env_.tracer().intern(part.partition.topic),
                                         part.partition.partition};
        for (std::int32_t i = 0; i < range.count; ++i) {
            const auto record =
                records_.find(partition, range.batch_offset, range.content, range.place() + i);
            items.push_back(
                {record.value_or(scenario::RecordName{}), part.partition, range.offset + i});
        }
        if (!reads_contents()) continue;
        auto item = items.end() - range.count;
        const auto read = range.for_each(scratch_, [&](const core::RecordView& record) {
            if (record.key) item->key = core::Bytes(record.key->begin(), record.key->end());
            if (record.value && output_producer() != nullptr)
                item->value = core::Bytes(record.value->begin(), record.value->end());
            (item++)->timestamp = record.timestamp;
        });
        ASSERT(read.has_value(), "`take` has read this batch");
    }
    return sink_->store(items);
}

/// At most once: the group is told first. Refused, the application has no right to the records, or
/// cannot know; it gives them back.
void ConsumingApplication::commit_before_work(const std::vector<core::PolledRecords>& polled) {
    const bool stores = spec_.process.commit.when == When::stored && sink_ != nullptr;
    if (stores && !store(polled)) {
        held_ = false;
        return take_back(polled);
    }
    blocked_ = !spec_.process.commit.async;
    committer_->commit(
        spec_.process.commit.async ? core::CommitMode::async : core::CommitMode::sync,
        [this, polled, stores](core::ErrorCode error) {
            held_ = blocked_ = false;
            // What is stored is the application's own, whoever reads it again.
            if (error != core::ErrorCode::none && !stores) take_back(polled);
            wake_workers();
            on_finished();
        });
}

void ConsumingApplication::take_back(const std::vector<core::PolledRecords>& polled) {
    drop_queued();
    const core::PartitionList owned = consumer_->assignment();
    std::map<core::TopicPartition, core::Offset> from;
    for (const core::PolledRecords& part : polled)
        from.try_emplace(part.partition, part.range.offset);
    for (const auto& [partition, offset] : from) {
        committer_->forget({partition});
        if (std::ranges::find(owned, partition) != owned.end()) consumer_->seek(partition, offset);
    }
}

void ConsumingApplication::commit_after_work() {
    told_ = true;
    const bool waits = !spec_.process.commit.async;
    blocked_ = waits;
    committer_->commit(waits ? core::CommitMode::sync : core::CommitMode::async,
                       [this, waits](core::ErrorCode) {
                           if (!waits) return;
                           blocked_ = false;
                           wake_workers();  // a record set aside may have had its turn meanwhile
                           on_finished();
                       });
}

void ConsumingApplication::commit_midway() {
    if (spec_.process.commit.async)
        return committer_->commit(core::CommitMode::async, [](core::ErrorCode) {});
    if (blocked_) {
        commit_again_ = true;
        return;
    }
    blocked_ = true;
    committer_->commit(core::CommitMode::sync, [this](core::ErrorCode) {
        blocked_ = false;
        if (std::exchange(commit_again_, false)) commit_midway();
        wake_workers();
        on_finished();
    });
}

void ConsumingApplication::on_commit_failed(core::ErrorCode error) {
    using OnRefusal = scenario::Commit::OnRefusal;
    const OnRefusal policy = spec_.process.commit.on_refusal;
    if (policy == OnRefusal::stop) give_up(error);
    if (policy == OnRefusal::retry) retry_commit_.arm(commit_retry_pause);
}

/// Commits the current progress, not the offsets that failed, so it cannot undo a later commit. The
/// application polls in between, which lets a rebalance complete.
void ConsumingApplication::retry_commit() {
    if (!stopped_ && committer_->has_news()) commit_midway();
}

void ConsumingApplication::seek(const core::PartitionList& partitions) {
    if (!spec_.seek) return;
    const core::Duration ahead = spec_.seek->time - env_.clock().now();
    const core::WallTime time{env_.clock().wall().value + ahead.ns / 1'000'000};
    for (const core::TopicPartition& partition : partitions) switch (spec_.seek->to) {
            case scenario::Seek::To::beginning: consumer_->seek_to_beginning(partition); break;
            case scenario::Seek::To::end: consumer_->seek_to_end(partition); break;
            case scenario::Seek::To::time: consumer_->seek_to_time(partition, time); break;
        }
}

void ConsumingApplication::on_assigned(const core::PartitionList& partitions) {
    seek(partitions);
    if (sink_ == nullptr || spec_.process.commit.when != When::with_output) return;
    for (const core::TopicPartition& partition : partitions)
        if (const auto position = sink_->position(partition)) consumer_->seek(partition, *position);
}

/// Between two polls nothing is in work, unless it was handed over; what is done and not committed
/// yet is committed now, and this answer is awaited however the others are.
void ConsumingApplication::on_revoked(const core::PartitionList& partitions, core::Done done) {
    const bool tells = commits() && spec_.process.commits_on_revoke && committer_->has_news();
    const auto end = [this, partitions, done = std::move(done)](core::ErrorCode) {
        let_go(partitions);
        done();
    };
    if (!tells) return end(core::ErrorCode::none);
    committer_->commit(core::CommitMode::sync, end);
}

void ConsumingApplication::let_go(const core::PartitionList& partitions) {
    committer_->forget(partitions);
    // Stored records are committed, so the next owner will not read them.
    if (spec_.process.commit.when == When::stored && sink_ != nullptr) return;
    parking_.drop_if([&](const Job& job) {
        return std::ranges::find(partitions, *job.place) != partitions.end();
    });
}

void ConsumingApplication::close() {
    if (std::exchange(leaving_, true)) return;
    const auto end = [this] {
        left_ = true;
        std::exchange(closing_, nullptr)();
    };
    source_->close([this, end] { close_output(end); });
}

}  // namespace brokerscope::sim
