#include "sim/world/app/consumers/committer.h"

namespace brokerscope::sim {

void Committer::on_polled(const core::TopicPartition& partition, core::Offset from,
                          std::int32_t count, core::LeaderEpoch epoch) {
    progress_[partition].poll(from, count);
    if (rule_.has_epoch) {
        // After a truncation, the offsets from here on hold other records.
        auto& epochs = epochs_[partition];
        epochs.erase(epochs.lower_bound(from), epochs.end());
        if (epochs.empty() || epochs.rbegin()->second != epoch) epochs[from] = epoch;
    }
    // After a truncation, a poll can end where the last commit did. It still needs its own commit.
    if (rule_.when == scenario::Commit::When::before) told_[partition] = core::Offset{-1};
}

bool Committer::on_finished(const core::TopicPartition& partition, core::Offset offset) {
    const auto known = progress_.find(partition);
    if (known == progress_.end()) return false;  // it was taken from us meanwhile
    known->second.finish(offset);
    return rule_.every > 0 && ++finished_ % rule_.every == 0;
}

core::Offset Committer::next_after(const core::TopicPartition& partition,
                                   core::Offset offset) const {
    const auto known = progress_.find(partition);
    if (known == progress_.end()) return offset + 1;
    Progress progress = known->second;
    progress.finish(offset);
    return progress.contiguous();
}

core::Offsets Committer::finished(const core::TopicPartition& partition) const {
    core::Offsets offsets;
    if (const auto known = progress_.find(partition); known != progress_.end())
        offsets[partition].offset = known->second.contiguous();
    return offsets;
}

std::optional<core::Offset> Committer::first_unfinished(
    const core::TopicPartition& partition) const {
    const auto known = progress_.find(partition);
    if (known == progress_.end() || known->second.contiguous() == known->second.polled())
        return std::nullopt;
    return known->second.contiguous();
}

void Committer::forget(const core::PartitionList& partitions) {
    for (const core::TopicPartition& partition : partitions) {
        progress_.erase(partition);
        told_.erase(partition);
        epochs_.erase(partition);
    }
}

core::Offsets Committer::news() const {
    core::Offsets offsets;
    for (const auto& [partition, progress] : progress_) {
        const bool at_once = rule_.when == scenario::Commit::When::before ||
                             rule_.when == scenario::Commit::When::stored;
        core::Offset next = at_once         ? progress.polled()
                            : rule_.highest ? progress.highest()
                                            : progress.contiguous();
        if (rule_.last) next = next - 1;
        if (next < core::Offset{0} || (rule_.last && !progress.has_finished())) continue;
        const auto told = told_.find(partition);
        if (told == told_.end() ? next == progress.began() : told->second == next) continue;
        offsets[partition].offset = next;
        if (const auto epochs = epochs_.find(partition); epochs != epochs_.end())
            if (const auto after = epochs->second.lower_bound(next);
                after != epochs->second.begin())
                offsets[partition].leader_epoch = std::prev(after)->second;
    }
    return offsets;
}

void Committer::commit(core::CommitMode mode, const core::OnCommitted& then) {
    if (mode == core::CommitMode::async || !has_news()) return send(mode, then);
    waiting_.push_back(then);
    send_waiting();
}

void Committer::send_waiting() {
    while (!is_blocked_ && !waiting_.empty()) {
        const core::OnCommitted then = std::move(waiting_.front());
        waiting_.pop_front();
        send(core::CommitMode::sync, then);
    }
}

void Committer::send(core::CommitMode mode, const core::OnCommitted& then) {
    core::Offsets offsets = news();
    if (offsets.empty()) return then(core::ErrorCode::none);
    for (const auto& [partition, next] : offsets) told_[partition] = next.offset;
    ++open_;
    if (mode == core::CommitMode::sync) is_blocked_ = true;
    const auto on_answer = [this, offsets, then, mode](core::ErrorCode error) {
        --open_;
        if (error != core::ErrorCode::none)
            for (const auto& [partition, next] : offsets)
                if (const auto told = told_.find(partition);
                    told != told_.end() && told->second == next.offset)
                    told_.erase(told);
        if (error != core::ErrorCode::none && on_failure_) on_failure_(error);
        if (mode == core::CommitMode::async) return;
        is_blocked_ = false;
        then(error);
        send_waiting();
    };
    consumer_.commit(offsets, mode, on_answer);
    if (mode == core::CommitMode::async) then(core::ErrorCode::none);
}

}  // namespace brokerscope::sim
