#pragma once
// A member of a group in the protocol `consumer` (KIP-848; ConsumerMembershipManager.java and
// ConsumerHeartbeatRequestManager.java of Kafka 4.1).
//
// There is one request, ConsumerGroupHeartbeat. Its answers carry the member's epoch and, when it
// has changed, what the member is to have (the target). The member reconciles what it owns with
// that, and says so by its next heartbeat; only then may others get what it gave up. Nobody waits
// for anybody: who keeps a partition reads on all the while.
//
//   settled --another target--> committing --> giving_up --> holds the target, acknowledges
//                               (auto-commit)  (on_revoked)  (on_assigned)
//
// Heartbeats have a thread of their own. Callbacks, and the commits of enable.auto.commit, are done
// by the application's thread, so that these steps wait for its next poll.

#include "core/client/coordinator_client.h"
#include "core/config/consumer_config.h"
#include "core/consumer/membership.h"
#include "core/consumer/rebalance_commit.h"
#include "core/protocol/groups/consumer_group_heartbeat.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::core {

class ConsumerMembership final : public GroupMembership {
public:
    /// `coordinator`, `metadata`, `owned` and `config` outlive this.
    ConsumerMembership(Env& env, CoordinatorClient& coordinator, ClusterMetadata& metadata,
                       OwnedPartitions& owned, const ConsumerConfig& config, MemberHooks hooks,
                       bool notices_overrun_late = false);

    void subscribe(std::set<std::string> topics) override;
    /// Static members say that they will be back.
    void leave(std::function<void()> done) override;
    void on_application_waits() override;
    void on_application_busy() override;
    /// This wakes the network thread, which sends the commit before it looks at the poll timer.
    void on_application_commits() override { beat(); }
    void advance() override;
    std::expected<MemberIdentity, ErrorCode> identity() const override;
    ErrorCode on_commit_refused(ErrorCode error, const MemberIdentity& sent) override;
    bool is_settled() const override;
    void close() override;

private:
    /// How the coordinator sees us (MemberState of Kafka).
    enum class State : std::uint8_t {
        out,      ///< not subscribed, or refused for good
        fenced,   ///< put out; comes back when what it owned is given up
        stale,    ///< left because the application did not poll; comes back when that does
        joining,  ///< the next heartbeat has epoch 0
        member,
    };
    /// What goes on with our partitions.
    enum class Step : std::uint8_t { settled, committing, giving_up, losing, leaving };
    using TopicPartitions = ConsumerGroupHeartbeatRequest::TopicPartitions;
    using ByTopic = std::map<Uuid, std::set<std::int32_t>>;

    // consumer_membership.cpp
    bool may_go_on() const;
    bool step();
    bool begin_to_reconcile();
    bool end_commit();
    bool end_giving_up();
    bool begin_to_lose();
    bool end_losing();
    bool begin_to_leave();
    bool end_leaving();
    std::optional<std::set<TopicPartition>> by_name(const ByTopic& partitions);
    void tell_and_wait(const PartitionList& partitions, GivenUp how);

    // consumer_heartbeats.cpp: the background thread
    void beat();
    Instant next_wakeup() const;
    void expire_application();
    ConsumerGroupHeartbeatRequest heartbeat(std::int32_t epoch) const;
    std::int32_t leaving_epoch() const;
    void send_heartbeat();
    void on_answer(const Answer<ConsumerGroupHeartbeatResponse>& answer);
    void on_refused(ErrorCode error);
    void put_out(State next);

    Env& env_;
    CoordinatorClient& coordinator_;
    ClusterMetadata& metadata_;
    OwnedPartitions& owned_;
    const ConsumerConfig& config_;
    MemberHooks hooks_;
    bool notices_overrun_late_;  ///< see `next_wakeup`
    std::string member_id_;      ///< our own invention, for as long as the process lives (KIP-1082)

    State state_ = State::out;
    State next_ = State::out;  ///< after `fenced`
    std::int64_t life_ = 0;    ///< in the group: answers to heartbeats of earlier ones are stale
    std::int32_t epoch_ = 0;
    std::set<std::string> topics_;
    std::optional<ByTopic> target_;  ///< what we are to have
    std::optional<ByTopic> held_;    ///< the last target that we have taken up

    Step step_ = Step::settled;
    bool waits_ = true;  ///< the application, in `poll`
    bool advancing_ = false;
    RebalanceCommit commit_;
    ByTopic reconciled_;  ///< the target at work
    std::set<TopicPartition> reconciled_names_;
    std::function<void()> left_;  ///< set: wants to leave

    bool in_flight_ = false;
    bool at_once_ = false;                              ///< there is something to tell
    std::optional<std::set<std::string>> told_topics_;  ///< the coordinator knows these
    std::optional<ByTopic> told_held_;                  ///< likewise
    bool is_plain_ = false;                             ///< the last answer told nothing new
    Duration interval_;                                 ///< as the coordinator wants it
    Instant heartbeat_at_;
    Instant poll_until_ = Instant::never();  ///< the application is expected by then
    std::int32_t failures_ = 0;              ///< in a row
    ExponentialBackoff backoff_;
    RandomStream& jitter_;
    Timer alarm_;
};

}  // namespace brokerscope::core
