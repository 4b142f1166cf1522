#pragma once
// A group of the protocol of KIP-848, where the coordinator decides and members only send
// heartbeats (the consumer part of GroupMetadataManager.java).
//
//     heartbeat ─▶ who is it? ─▶ did anything change? ─▶ new target ─▶ the member's next step ─▶
//     answer
//                                   group epoch + 1       (assignor)   (member_assignment.h)
//
// A pure state machine: an input says which records to write and what to answer and to tell when
// they are committed; the records alone change the group, by `apply`, once they are in the log.
// Time comes with each input, `due` tells when the group needs the next one.
//
// Members of the classic protocol can take part (consumer_group_classic.cpp), and a group with
// members can be converted from and to a classic group (consumer_group_migration.cpp).

#include "core/base/fixes.h"
#include "core/base/time.h"
#include "core/base/topic_filter.h"
#include "core/config/group_config.h"
#include "core/config/group_settings.h"
#include "core/group/classic/classic_group.h"
#include "core/group/consumer/consumer_group_state.h"
#include "core/group/group_topics.h"
#include "core/protocol/groups/consumer_group_describe.h"
#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/consumer_protocol.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/leave_group.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/trace/tracer.h"

#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

/// A heartbeat, with what its body does not say.
struct GroupHeartbeat {
    const ConsumerGroupHeartbeatRequest& body;
    std::string client_id;
    std::string client_host;
    std::string new_member_id;  ///< in case it has none, as in version 0
    Instant now;
    WallTime wall = {};
    TopicFilter may_describe = {};
};

class ConsumerGroup {
public:
    /// Only classic members are left, and the group continues as a classic one.
    struct Downgrade {
        std::int32_t generation = 0;
        ClassicGroup::Members members;
        std::optional<trace::Rebalance> rebalance;  ///< why it must rebalance, if it must
        std::string client;                         ///< that caused it
    };
    /// What an input leaves to be done, in this order.
    struct Turn {
        std::vector<GroupRecord> records;         ///< to be appended, then applied; maybe none
        std::vector<trace::Payload> events;       ///< true when they are committed
        ConsumerGroupHeartbeatResponse response;  ///< to be sent then; of heartbeats only
        std::optional<Downgrade> downgrade = std::nullopt;  ///< `records` delete this group
    };

    /// `config`, `topics` and `tracer` outlive it.
    ConsumerGroup(std::string id, const GroupConfig& config, const GroupTopics& topics,
                  Tracer& tracer, Fixes fixes = {}, GroupSettings settings = {})
        : id_(std::move(id)),
          config_(config),
          topics_(topics),
          tracer_(tracer),
          fixes_(fixes),
          settings_(std::move(settings)) {}

    const std::string& id() const { return id_; }
    const ConsumerGroupState& state() const { return state_; }
    void apply(const GroupRecord& record) { state_.apply(record); }

    /// What is wrong with a request whatever the group is like: none if nothing.
    static ErrorCode check(const ConsumerGroupHeartbeatRequest& request, std::int16_t version,
                           const GroupConfig& config);

    /// The message for INVALID_REQUEST, if the request deserves that error.
    static std::optional<std::string> why_invalid(const ConsumerGroupHeartbeatRequest& request,
                                                  std::int16_t version);

    /// Pre: `check` found nothing.
    Turn heartbeat(const GroupHeartbeat& heartbeat);
    /// Removes the members that a LeaveGroup request names, and adds a result for each to
    /// `response`.
    Turn remove_members(const LeaveGroupRequest& request, LeaveGroupResponse& response) const;

    /// A JoinGroup, which never waits for other members. An error in `response` changes nothing.
    Turn classic_join(const JoinQuestion& question, Instant now, JoinGroupResponse& response,
                      WallTime wall = {});
    SyncGroupResponse classic_sync(const SyncGroupRequest& request, Instant now);
    /// REBALANCE_IN_PROGRESS: the member can take its next step, and must rejoin for that.
    ErrorCode classic_heartbeat(const HeartbeatRequest& request, Instant now);

    /// Why the migration policy or the group itself forbids an upgrade; none if nothing does.
    static ErrorCode check_upgrade(const ClassicGroup& classic, const GroupConfig& config);
    /// Takes over the members and the generation of `classic`. Returns the records that replace its
    /// record, which are already applied. Pre: this group is new.
    std::expected<std::vector<GroupRecord>, ErrorCode> upgrade(const ClassicGroup& classic,
                                                               Instant now);

    /// May these offsets be committed? STALE_MEMBER_EPOCH: the member has to hear of its epoch
    /// first.
    ErrorCode check_commit(const std::string& member, std::int32_t epoch,
                           std::int16_t version) const;
    /// The same, but an older epoch passes if the member has had all these partitions since then
    /// (KIP-1251).
    ErrorCode check_commit(const OffsetCommitRequest& request, std::int16_t version) const;
    /// May this member see the group's offsets?
    ErrorCode check_fetch(const std::optional<std::string>& member, std::int32_t epoch) const;

    /// The group was read from the log: its members' sessions begin anew.
    void resume(Instant now);
    /// `Instant::never()` if nothing will happen by itself.
    Instant due() const;
    /// Removes whoever was silent for a session, or did not give partitions back in time. What is
    /// not stored is tried again.
    Turn on_time(Instant now);
    /// As `ClassicGroup::expire`.
    std::int32_t expire(std::string_view who, Instant now);

    /// All records that forget the group. Pre: it has no members.
    std::vector<GroupRecord> forget() const;
    ConsumerGroupDescribeResponse::DescribedGroup describe() const;
    /// Does a member read `topic`?
    bool is_subscribed_to(std::string_view topic) const;

private:
    struct Deadlines {
        Instant session = Instant::never();
        Instant revocation = Instant::never();
        // Of a classic member.
        Instant join = Instant::never();
        Instant sync = Instant::never();
    };
    class Draft;

    // A heartbeat's way, in this order.
    std::expected<std::string, ErrorCode> admit(const GroupHeartbeat& heartbeat,
                                                Draft& draft) const;
    bool is_full_for(const std::string& member) const;
    /// A new process of a static member takes over its partitions.
    void replace(const std::string& old_id, const std::string& new_id, Draft& draft) const;
    std::optional<trace::Rebalance> subscribe(const std::string& member,
                                              const ConsumerGroupMemberMetadataValue& metadata,
                                              Draft& draft) const;
    void update_target(const std::string& client, std::optional<trace::Rebalance> change,
                       WallTime wall, Draft& draft) const;
    void assign(WallTime wall, Draft& draft) const;
    /// Most of its members' wish, else the coordinator's choice.
    std::string assignor_of(const ConsumerGroupState& group) const;
    void tell_assigned(const TargetAssignment& assignment, std::string_view assignor,
                       Draft& draft) const;
    MemberAssignment advance(const std::string& member,
                             const std::optional<AssignedPartitions>& owned, Instant now,
                             Draft& draft);
    MemberAssignment next_assignment(const std::string& member,
                                     const std::optional<AssignedPartitions>& owned,
                                     const Draft& draft) const;
    void respond(const GroupHeartbeat& heartbeat, const std::string& member,
                 const MemberAssignment& next, Draft& draft) const;

    // Classic members.
    ErrorCode check_classic_join(const JoinQuestion& question, const std::string& member) const;
    bool supports(const JoinGroupRequest& request) const;
    std::expected<const ConsumerGroupMember*, ErrorCode> classic_member(
        const std::string& member, const std::optional<std::string>& instance,
        std::int32_t generation) const;
    /// A classic member with an older epoch must rejoin.
    std::int32_t rejoin_epoch() const;
    void await_join(const std::string& member, Instant now);
    /// Updates `metadata` with what a classic member has said in its JoinGroup.
    static void take_classic(const ClassicMember& member,
                             const ConsumerProtocolSubscription& subscription,
                             ConsumerGroupMemberMetadataValue& metadata);
    /// Topics that do not exist are omitted.
    AssignedPartitions by_topic_id(const std::vector<TopicPartitions>& topics) const;
    /// In the version of the member's subscription.
    SharedBytes classic_assignment(const ConsumerGroupMember& member,
                                   const AssignedPartitions& partitions) const;
    bool can_downgrade(const ConsumerGroupState& group) const;
    void downgrade(const std::string& client, std::optional<trace::Rebalance> rebalance,
                   Draft& draft) const;

    Turn leave(const GroupHeartbeat& heartbeat);
    std::expected<std::string, ErrorCode> identify(
        const std::string& member, const std::optional<std::string>& instance) const;
    /// All of them go in one new epoch. Pre: `members` is not empty.
    void remove(const std::set<std::string>& members, trace::Departure departure,
                Draft& draft) const;
    void begin_epoch(const std::string& client, trace::Rebalance why, Draft& draft) const;
    /// Of all members, by name and by pattern.
    std::set<std::string> subscribed_topics(const ConsumerGroupState& state) const;
    /// Those that exist.
    std::vector<GroupTopics::Topic> topics_of(const ConsumerGroupMember& member) const;
    std::vector<std::string> resolve(const std::string& pattern) const;
    GroupTimings timings() const;
    std::int64_t hash_topics(const ConsumerGroupState& state) const;
    trace::Name name(std::string_view text) const { return tracer_.intern(text); }

    std::string id_;
    const GroupConfig& config_;
    const GroupTopics& topics_;
    Tracer& tracer_;
    Fixes fixes_;
    GroupSettings settings_;
    /// Of the member that last sent a pattern, or of the first heartbeat after loading. Kafka also
    /// resolves all patterns of a group with one member's ACLs
    /// (GroupMetadataManager.refreshRegularExpressions).
    std::optional<TopicFilter> pattern_filter_;
    ConsumerGroupState state_;
    std::map<std::string, Deadlines> deadlines_;  ///< of members
};

}  // namespace brokerscope::core
