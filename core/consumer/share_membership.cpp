#include "core/consumer/share_membership.h"

#include "core/client/client_setup.h"
#include "core/consumer/member_id.h"

namespace brokerscope::core {

ShareMembership::ShareMembership(Env& env, NetworkClient& brokers, ClusterMetadata& metadata,
                                 const ConsumerOptions& options,
                                 const std::function<void()>& on_change)
    : env_(env),
      config_(options.config),
      on_change_(on_change),
      coordinator_(env, brokers, metadata,
                   {.key = config_.group_id,
                    .network = network_config(config_.client, options.client_id, options.caps,
                                              "consumer/coordinator"),
                    .backoff = config_.client.retry_backoff,
                    .backoff_max = config_.client.retry_backoff_max},
                   on_change),
      id_(draw_member_id(env.random("consumer/member-id"))),
      heartbeat_timer_(env.clock(), on_change) {}

void ShareMembership::set_polling(bool is_polling) {
    is_overdue_ = false;
    poll_deadline_ = is_polling ? Instant::never() : env_.clock().now() + config_.max_poll_interval;
}

void ShareMembership::advance() {
    if (const auto refusal = coordinator_.take_refusal()) {
        error_ = refusal;
        topics_.clear();
    }
    if (topics_.empty() || is_overdue_ || is_in_flight_ || !coordinator_.ready()) return;
    if (poll_deadline_ <= env_.clock().now()) {
        env_.tracer().emit(trace::PollOverdue{env_.tracer().intern(config_.group_id),
                                              config_.max_poll_interval.ns / milliseconds(1).ns});
        is_overdue_ = true;
        return send_leave();
    }
    if (heartbeat_timer_.armed()) return;
    ShareGroupHeartbeatRequest request{config_.group_id, id_, epoch_};
    const bool is_full = !is_member() || failures_ > 0;
    if (is_full) request.subscribed_topic_names = topics_;
    is_in_flight_ = true;
    coordinator_.send<ShareGroupHeartbeatRequest>(std::move(request),
                                                  [this](const auto& response) {
                                                      is_in_flight_ = false;
                                                      if (!topics_.empty()) on_response(response);
                                                      on_change_();
                                                  },
                                                  {.quiet = !is_full});
}

void ShareMembership::on_response(const Answer<ShareGroupHeartbeatResponse>& response) {
    ErrorCode error = response ? response->error_code : ErrorCode::network_exception;
    if (!response && response.error().kind == Failure::Kind::unsupported_version)
        error = ErrorCode::unsupported_version;
    if (error == ErrorCode::none) {
        failures_ = 0;
        epoch_ = response->member_epoch;
        if (const auto& assigned = response->assignment) assignment_ = assigned->topic_partitions;
        return heartbeat_timer_.arm(milliseconds(response->heartbeat_interval_ms));
    }
    const ExponentialBackoff backoff(config_.client.retry_backoff,
                                     config_.client.retry_backoff_max);
    heartbeat_timer_.arm(backoff.after(failures_++, env_.random("consumer/backoff")));
    switch (error) {
        case ErrorCode::not_coordinator:
        case ErrorCode::coordinator_not_available: return coordinator_.forget();
        case ErrorCode::network_exception:
        case ErrorCode::coordinator_load_in_progress: return;
        case ErrorCode::fenced_member_epoch:
        case ErrorCode::unknown_member_id: return reset();
        default:
            error_ = error;
            topics_.clear();
            reset();
    }
}

void ShareMembership::reset() {
    epoch_ = share_opening_epoch;
    assignment_.clear();
    heartbeat_timer_.disarm();
}

void ShareMembership::leave() {
    if (!std::exchange(topics_, {}).empty() && coordinator_.ready()) send_leave();
}

void ShareMembership::send_leave() {
    reset();
    is_leaving_ = true;
    coordinator_.send<ShareGroupHeartbeatRequest>({config_.group_id, id_, share_closing_epoch},
                                                  [this](const auto&) {
                                                      is_leaving_ = false;
                                                      on_change_();
                                                  });
}

}  // namespace brokerscope::core
