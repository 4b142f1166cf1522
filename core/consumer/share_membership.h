#pragma once
// A share consumer's heartbeats (ShareHeartbeatRequestManager.java). They decide only where it
// fetches: a member that the group has removed keeps its locks.

#include "core/client/coordinator_client.h"
#include "core/consumer/consumer.h"
#include "core/protocol/share/share_group.h"

namespace brokerscope::core {

class ShareMembership {
public:
    /// All outlive it. `on_change` must call `advance`.
    ShareMembership(Env& env, NetworkClient& brokers, ClusterMetadata& metadata,
                    const ConsumerOptions& options, const std::function<void()>& on_change);

    void join(const std::set<std::string>& topics) { topics_.assign(topics.begin(), topics.end()); }
    void leave();
    /// Sends a heartbeat if one is due.
    void advance();
    /// The application waits in `poll`, or has left it with records.
    void set_polling(bool is_polling);

    const std::string& id() const { return id_; }
    const ShareAssignment& assignment() const { return assignment_; }
    bool is_member() const { return epoch_ != share_opening_epoch; }
    bool is_leaving() const { return is_leaving_; }
    /// What `poll` would throw.
    std::optional<ErrorCode> take_error() { return std::exchange(error_, std::nullopt); }
    CoordinatorClient& coordinator() { return coordinator_; }
    const CoordinatorClient& coordinator() const { return coordinator_; }

private:
    void send_leave();
    void on_response(const Answer<ShareGroupHeartbeatResponse>& response);
    void reset();

    Env& env_;
    const ConsumerConfig& config_;
    std::function<void()> on_change_;
    CoordinatorClient coordinator_;
    std::string id_;
    std::vector<std::string> topics_;  ///< empty unless it wants to be a member
    std::int32_t epoch_ = share_opening_epoch;
    ShareAssignment assignment_;
    std::int32_t failures_ = 0;  ///< in a row
    bool is_in_flight_ = false;
    bool is_leaving_ = false;
    bool is_overdue_ = false;
    Instant poll_deadline_ = Instant::never();
    std::optional<ErrorCode> error_;
    Timer heartbeat_timer_;
};

}  // namespace brokerscope::core
