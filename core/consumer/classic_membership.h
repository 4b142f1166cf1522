#pragma once
// A member of a group in the classic protocol (AbstractCoordinator.java and
// ConsumerCoordinator.java of Kafka 4.1).
//
//   settled --a reason to rejoin--> committing --> giving_up --> joining --> syncing --> settled
//                                   (auto-commit)  (on_revoked)  JoinGroup   SyncGroup
//                                   (on_assigned)
//                                                                   |            ^
//                                                                   +-> leading -+  the leader
//                                                                   waits
//                                                                       for the topics of the group
//
// As in Kafka, the application's own thread does all this: while it works on records and does not
// poll, nothing of it goes on, and the group waits. Only heartbeats have a thread of their own.
// They keep the session, learn that the group rebalances, and leave it if the application does not
// poll for max.poll.interval.ms.
//
// Eager members give all partitions up before they join; cooperative ones (KIP-429) keep them, give
// up what the new assignment takes away, and join once more so that others can have it.

#include "core/assignor/assignor.h"
#include "core/client/coordinator_client.h"
#include "core/config/consumer_config.h"
#include "core/consumer/membership.h"
#include "core/consumer/rebalance_commit.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/groups/sync_group.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::core {

struct HeartbeatResponse;
struct LeaveGroupResponse;

class ClassicMembership final : public GroupMembership {
public:
    /// `coordinator`, `metadata`, `ownership` and `config` outlive this.
    ClassicMembership(Env& env, CoordinatorClient& coordinator, ClusterMetadata& metadata,
                      OwnedPartitions& ownership, const ConsumerConfig& config, MemberHooks hooks);

    void subscribe(std::set<std::string> topics) override;
    /// Static members do not say goodbye (KIP-345).
    void leave(std::function<void()> done) override;
    void on_application_waits() override;
    void on_application_busy() override;
    /// Does nothing while the application is busy.
    void advance() override;
    std::expected<MemberIdentity, ErrorCode> identity() const override;
    ErrorCode on_commit_refused(ErrorCode error, const MemberIdentity& sent) override;
    bool is_settled() const override;
    void close() override;

private:
    /// Where the member stands with its coordinator (MemberState of Kafka).
    enum class State : std::uint8_t {
        unjoined,
        preparing_rebalance,   ///< JoinGroup is on its way
        completing_rebalance,  ///< in the generation; the assignment is on its way
        stable,
    };
    /// What the application's thread is at.
    enum class Step : std::uint8_t {
        settled,
        committing,
        giving_up,
        joining,
        leading,
        syncing,
        handing_back,  ///< cooperative: gives up what the new assignment takes away
        leaving,
    };

    // classic_membership.cpp: the steps
    bool step();
    bool must_join();
    bool begin();
    bool end_commit();
    void give_up();
    bool end_giving_up();
    bool take_up();
    bool hold_assignment();
    bool begin_to_leave();
    bool end_leaving();
    std::map<std::string, std::int32_t> sizes_of(const std::set<std::string>& topics) const;
    void tell_and_wait(const PartitionList& partitions, GivenUp how);
    void request_rejoin(std::string_view why);
    void reset_generation(std::string_view why, bool member_id_too);

    // classic_requests.cpp: JoinGroup, SyncGroup, LeaveGroup
    void send_join();
    bool end_join();
    void on_join_refused(ErrorCode error, const std::string& member_id);
    SharedBytes subscription(const Assignor& assignor) const;
    std::vector<SyncGroupRequest::SyncGroupRequestAssignment> assign() const;
    void begin_to_lead(const JoinGroupResponse& answer);
    bool lead();
    void send_sync(std::vector<SyncGroupRequest::SyncGroupRequestAssignment> assignments);
    void on_synced(const Answer<SyncGroupResponse>& answer, const MemberIdentity& sent);
    void join_again(ErrorCode error);
    void fail(ErrorCode error);
    void send_leave(std::string_view why, std::function<void()> done);

    // classic_heartbeats.cpp: the heartbeat thread
    void begin_heartbeats();
    void on_alarm();
    void send_heartbeat();
    void on_heartbeat(const Answer<HeartbeatResponse>& answer, const MemberIdentity& sent);
    void arm_alarm();
    bool has_coordinator();

    Env& env_;
    CoordinatorClient& coordinator_;
    ClusterMetadata& metadata_;
    OwnedPartitions& owned_;
    const ConsumerConfig& config_;
    MemberHooks hooks_;
    bool is_cooperative_;

    State state_ = State::unjoined;
    MemberIdentity identity_;
    const Assignor* assignor_ = nullptr;  ///< of the generation

    Step step_ = Step::settled;
    bool waits_ = true;  ///< the application, in `poll`
    bool advancing_ = false;
    std::set<std::string> topics_;
    std::optional<std::set<std::string>> joined_topics_;  ///< as of the last JoinGroup
    bool leads_ = false;       ///< the generation, and watches the topics of the group
    GroupSubscription group_;  ///< leader: what it has distributed the partitions by
    std::set<std::string> group_topics_;
    std::int64_t seen_updates_ = 0;   ///< of metadata, when they were last compared
    bool assignment_stands_ = false;  ///< leader: nothing to distribute (KIP-814)
    std::string rejoin_reason_;
    bool rejoin_needed_ = true;
    bool must_prepare_ = true;  ///< commit and give up before the next JoinGroup
    Instant retry_at_;
    Timer retry_;
    std::int64_t ticket_ = 0;  ///< of the last JoinGroup: answers to older ones are stale
    RebalanceCommit commit_;
    std::optional<Answer<JoinGroupResponse>> joined_;
    MemberIdentity joined_as_;
    std::optional<SharedBytes> assignment_;  ///< as it came, not taken up yet
    std::set<TopicPartition> assigned_;      ///< what it says
    std::optional<LastAssignment> last_;     ///< for the assignors that remember
    std::function<void()> left_;             ///< set: wants to leave

    Instant heartbeat_at_;
    Instant session_until_;
    Instant poll_until_ = Instant::never();  ///< the application is expected by then
    std::int32_t failed_heartbeats_ = 0;     ///< in a row
    bool plain_heartbeat_ = false;           ///< the last one told nothing new
    bool had_coordinator_ = false;
    ExponentialBackoff backoff_;
    RandomStream& jitter_;
    Timer alarm_;
};

}  // namespace brokerscope::core
