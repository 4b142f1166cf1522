// The heartbeat thread of a member (HeartbeatThread of Kafka's AbstractCoordinator.java): alive
// from the moment when the member is in a generation, whatever its application does.

#include "core/consumer/classic_membership.h"
#include "core/protocol/groups/heartbeat.h"

#include <algorithm>

namespace brokerscope::core {

void ClassicMembership::begin_heartbeats() {
    const Instant now = env_.clock().now();
    heartbeat_at_ = now + config_.heartbeat_interval;
    session_until_ = now + config_.session_timeout;
    plain_heartbeat_ = false;
    arm_alarm();
}

void ClassicMembership::arm_alarm() {
    if (state_ != State::completing_rebalance && state_ != State::stable) return;
    const Instant next = std::min({heartbeat_at_, session_until_, poll_until_});
    if (next < alarm_.due()) alarm_.arm_at(next);
}

/// Whoever finds the coordinator (again) has heard of it.
bool ClassicMembership::has_coordinator() {
    const bool has = coordinator_.ready();
    if (has && !had_coordinator_) session_until_ = env_.clock().now() + config_.session_timeout;
    had_coordinator_ = has;
    return has;
}

void ClassicMembership::on_alarm() {
    if (state_ != State::completing_rebalance && state_ != State::stable) return;
    const Instant now = env_.clock().now();
    if (!has_coordinator()) {
        alarm_.arm(config_.client.retry_backoff);
        return;
    }
    if (session_until_ <= now) {
        had_coordinator_ = false;
        coordinator_.forget();  // it has been silent for a whole session
        alarm_.arm(config_.client.retry_backoff);
        return;
    }
    if (poll_until_ <= now) {
        poll_until_ = Instant::never();
        env_.tracer().emit(trace::PollOverdue{env_.tracer().intern(config_.group_id),
                                              config_.max_poll_interval.ns / 1'000'000});
        send_leave("consumer poll timeout has expired.", nullptr);
        return;
    }
    if (heartbeat_at_ <= now) send_heartbeat();
    arm_alarm();
}

void ClassicMembership::send_heartbeat() {
    heartbeat_at_ = env_.clock().now() + config_.heartbeat_interval;
    HeartbeatRequest request;
    request.group_id = config_.group_id;
    request.generation_id = identity_.generation;
    request.member_id = identity_.member_id;
    if (!config_.group_instance_id.empty()) request.group_instance_id = config_.group_instance_id;
    SendOptions options;
    options.quiet = plain_heartbeat_;
    coordinator_.send(std::move(request),
                      OnAnswer<HeartbeatResponse>([this, sent = identity_](const auto& answer) {
                          on_heartbeat(answer, sent);
                      }),
                      options);
}

/// HeartbeatResponseHandler.
void ClassicMembership::on_heartbeat(const Answer<HeartbeatResponse>& answer,
                                     const MemberIdentity& sent) {
    const Instant now = env_.clock().now();
    const ErrorCode error = answer ? answer->error_code : ErrorCode::network_exception;
    plain_heartbeat_ = error == ErrorCode::none;
    const bool is_ours = identity_ == sent;
    const bool is_about_us = error == ErrorCode::illegal_generation ||
                             error == ErrorCode::unknown_member_id ||
                             error == ErrorCode::fenced_instance_id;
    if (error == ErrorCode::none || error == ErrorCode::rebalance_in_progress ||
        (is_about_us && !is_ours)) {
        failed_heartbeats_ = 0;
        session_until_ = now + config_.session_timeout;
        if (error == ErrorCode::rebalance_in_progress && state_ == State::stable) {
            request_rejoin("group is already rebalancing");
            hooks_.on_change();
        }
        return;
    }
    heartbeat_at_ = now + backoff_.after(failed_heartbeats_++, jitter_);
    arm_alarm();
    if (is_about_us) {
        reset_generation(
            "encountered " + std::string(to_string(error)) + " from HEARTBEAT response",
            error != ErrorCode::illegal_generation);
        if (error == ErrorCode::fenced_instance_id) fail(error);
    } else if (error == ErrorCode::coordinator_not_available ||
               error == ErrorCode::not_coordinator) {
        coordinator_.forget();
    }
    hooks_.on_change();
}

}  // namespace brokerscope::core
