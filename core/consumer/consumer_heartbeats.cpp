// ConsumerGroupHeartbeat: what a member tells its coordinator, when, and what the answers mean
// (AbstractHeartbeatRequestManager.java, ConsumerHeartbeatRequestManager.java of Kafka).

#include "core/consumer/consumer_membership.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

constexpr std::int32_t joining_epoch = 0;
constexpr std::int32_t dynamic_leaving_epoch = -1;
constexpr std::int32_t static_leaving_epoch = -2;  ///< it will be back
/// ConsumerNetworkThread.MAX_POLL_TIMEOUT_MS
constexpr Duration longest_sleep = seconds(5);

std::int32_t milliseconds_of(Duration duration) {
    return static_cast<std::int32_t>(duration.ns / 1'000'000);
}

}  // namespace

std::int32_t ConsumerMembership::leaving_epoch() const {
    return config_.group_instance_id.empty() ? dynamic_leaving_epoch : static_leaving_epoch;
}

/// Sends a heartbeat if one is due, and wakes up when the next is.
void ConsumerMembership::beat() {
    if (state_ != State::joining && state_ != State::member) return;
    const Instant now = env_.clock().now();
    if (!coordinator_.ready()) return;  // whoever finds it calls `advance`
    if (poll_until_ <= now) return expire_application();
    if (!in_flight_ && (at_once_ || heartbeat_at_ <= now)) send_heartbeat();
    if (next_wakeup() != Instant::never()) alarm_.arm_at(next_wakeup());
}

/// Java's network thread does not wake up for max.poll.interval.ms. It notices an overrun with the
/// next heartbeat, response or commit (AbstractHeartbeatRequestManager.poll).
Instant ConsumerMembership::next_wakeup() const {
    const Instant now = env_.clock().now();
    const Instant heartbeat = heartbeat_at_ > now ? heartbeat_at_ : Instant::never();
    if (poll_until_ == Instant::never()) return heartbeat;
    return std::min(heartbeat, notices_overrun_late_ ? now + longest_sleep : poll_until_);
}

/// The application has not polled for max.poll.interval.ms: others may have its partitions.
void ConsumerMembership::expire_application() {
    env_.tracer().emit(trace::PollOverdue{env_.tracer().intern(config_.group_id),
                                          milliseconds_of(config_.max_poll_interval)});
    coordinator_.send(heartbeat(leaving_epoch()),
                      OnAnswer<ConsumerGroupHeartbeatResponse>([](const auto&) {}));
    put_out(State::stale);
}

/// What has not changed since the coordinator was told is left out.
ConsumerGroupHeartbeatRequest ConsumerMembership::heartbeat(std::int32_t epoch) const {
    ConsumerGroupHeartbeatRequest request;
    request.group_id = config_.group_id;
    request.member_id = member_id_;
    request.member_epoch = epoch;
    if (!config_.group_instance_id.empty()) request.instance_id = config_.group_instance_id;
    if (epoch < 0) return request;
    const bool tells_all = epoch == joining_epoch;
    if (tells_all || !told_topics_)
        request.rebalance_timeout_ms = milliseconds_of(config_.max_poll_interval);
    if ((tells_all || !told_topics_) && !config_.group_remote_assignor.empty())
        request.server_assignor = config_.group_remote_assignor;
    if (tells_all || told_topics_ != topics_)
        request.subscribed_topic_names.emplace(topics_.begin(), topics_.end());
    if (tells_all || told_held_ != held_) {
        request.topic_partitions.emplace();
        if (held_)
            for (const auto& [id, numbers] : *held_)
                request.topic_partitions->push_back({id, {numbers.begin(), numbers.end()}});
    }
    return request;
}

void ConsumerMembership::send_heartbeat() {
    const ConsumerGroupHeartbeatRequest request =
        heartbeat(state_ == State::joining ? joining_epoch : epoch_);
    SendOptions options;
    options.quiet = is_plain_ && !request.subscribed_topic_names && !request.topic_partitions;
    told_topics_ = topics_;
    told_held_ = held_;
    at_once_ = false;
    in_flight_ = true;
    heartbeat_at_ = env_.clock().now() + interval_;
    coordinator_.send(
        request, OnAnswer<ConsumerGroupHeartbeatResponse>([this, life = life_](const auto& answer) {
            if (life != life_) return;
            in_flight_ = false;
            on_answer(answer);
            hooks_.on_change();
        }),
        options);
}

void ConsumerMembership::on_answer(const Answer<ConsumerGroupHeartbeatResponse>& answer) {
    if (!answer) {
        const bool too_old = answer.error().kind == Failure::Kind::unsupported_version;
        return on_refused(too_old ? ErrorCode::unsupported_version : ErrorCode::network_exception);
    }
    if (answer->error_code != ErrorCode::none) return on_refused(answer->error_code);
    failures_ = 0;
    interval_ = milliseconds(answer->heartbeat_interval_ms);
    heartbeat_at_ = std::min(heartbeat_at_, env_.clock().now() + interval_);
    is_plain_ = state_ == State::member && epoch_ == answer->member_epoch && !answer->assignment;
    if (answer->member_epoch < 0) return;
    state_ = State::member;
    epoch_ = answer->member_epoch;
    if (!answer->assignment) return;
    target_.emplace();
    for (const TopicPartitions& topic : answer->assignment->topic_partitions)
        (*target_)[topic.topic_id].insert(topic.partitions.begin(), topic.partitions.end());
}

void ConsumerMembership::on_refused(ErrorCode error) {
    // It may not know any more what we told it.
    told_topics_.reset();
    told_held_.reset();
    is_plain_ = false;
    heartbeat_at_ = env_.clock().now() + backoff_.after(failures_++, jitter_);
    switch (error) {
        case ErrorCode::not_coordinator:
        case ErrorCode::coordinator_not_available:
            at_once_ = true;  // as soon as there is another
            return coordinator_.forget();
        case ErrorCode::network_exception:
        case ErrorCode::coordinator_load_in_progress: return;
        case ErrorCode::fenced_member_epoch:
        case ErrorCode::unknown_member_id: return put_out(State::joining);
        // NOLINTNEXTLINE: whatever else it says, it will say again.
        default: put_out(State::out); return hooks_.on_error(error);
    }
}

/// The group counts us no more: what we own may be somebody else's already. Once the application
/// knows, we are `next`.
void ConsumerMembership::put_out(State next) {
    ++life_;
    in_flight_ = false;
    state_ = State::fenced;
    next_ = next;
    epoch_ = joining_epoch;
    target_.reset();
    held_.reset();
    told_topics_.reset();
    told_held_.reset();
}

}  // namespace brokerscope::core
