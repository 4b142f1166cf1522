#include "core/consumer/auto_commit.h"

#include <utility>

namespace brokerscope::core {

AutoCommit::AutoCommit(Env& env, OffsetCommits& commits, const ConsumerConfig& config,
                       ClientProfile profile, std::function<Offsets()> consumed,
                       std::function<void()> on_change)
    : env_(env),
      commits_(commits),
      config_(config),
      profile_(profile),
      consumed_(std::move(consumed)),
      on_change_(std::move(on_change)),
      timer_(env.clock(), [this] {
          if (profile_ == ClientProfile::librdkafka)
              commit_stored();
          else
              on_change_();
      }) {
    start_interval();
}

void AutoCommit::arm(Duration after) {
    due_ = env_.clock().now() + after;
    if (config_.enable_auto_commit) timer_.arm_at(due_);
}

/// With an interval of 0, the Java client commits in every poll, and librdkafka has no timer.
void AutoCommit::start_interval() {
    arm(config_.auto_commit_interval > Duration{} ? config_.auto_commit_interval
                                                  : Duration{INT64_MAX});
}

void AutoCommit::on_poll() {
    if (config_.auto_commit_interval == Duration{}) due_ = env_.clock().now();
}

void AutoCommit::restart() {
    if (profile_ == ClientProfile::java) start_interval();
}

/// ConsumerCoordinator.maybeAutoCommitOffsetsAsync: also what has not changed since is committed.
void AutoCommit::advance() {
    if (!config_.enable_auto_commit || profile_ != ClientProfile::java) return;
    if (due_ > env_.clock().now()) return;
    start_interval();
    in_flight_ = true;
    commits_.commit(consumed_(), CommitMode::async, true, [this](ErrorCode error) {
        in_flight_ = false;
        if (std::exchange(is_awaited_, false)) arm(Duration{});
        if (is_retriable(error)) arm(config_.client.retry_backoff);
    });
}

void AutoCommit::advance_unless_in_flight() {
    is_awaited_ = in_flight_ && due_ <= env_.clock().now();
    if (!in_flight_) advance();
}

/// rd_kafka_cgrp_offset_commit_tmr_cb: only what has moved since the last time.
void AutoCommit::commit_stored() {
    start_interval();
    commit_now(CommitMode::async, [](ErrorCode) {});
}

void AutoCommit::commit_now(CommitMode mode, OnCommitted on_answer) {
    if (!config_.enable_auto_commit) return on_answer(ErrorCode::none);
    if (profile_ == ClientProfile::java)
        return commits_.commit(consumed_(), mode, true, std::move(on_answer));
    Offsets moved;
    for (const auto& [partition, offset] : stored_) {
        const auto before = committed_.find(partition);
        if (before == committed_.end() || before->second != offset) moved[partition] = offset;
    }
    for (const auto& [partition, offset] : moved) committed_[partition] = offset;
    commits_.commit(moved, mode, true,
                    [this, moved, on_answer = std::move(on_answer)](ErrorCode error) {
                        // What was not stored is to be sent again.
                        if (error != ErrorCode::none)
                            for (const auto& [partition, offset] : moved)
                                committed_.erase(partition);
                        on_answer(error);
                    });
}

void AutoCommit::store(const Offsets& offsets) {
    for (const auto& [partition, offset] : offsets) stored_[partition] = offset;
}

void AutoCommit::forget(const std::function<bool(const TopicPartition&)>& is_owned) {
    const auto is_gone = [&](const auto& entry) { return !is_owned(entry.first); };
    std::erase_if(stored_, is_gone);
    std::erase_if(committed_, is_gone);
}

}  // namespace brokerscope::core
