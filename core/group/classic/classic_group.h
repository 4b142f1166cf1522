#pragma once
// A group of the classic protocol: who is in it, and how its members come to an assignment
// (ClassicGroup.java and the classic part of GroupMetadataManager.java of Kafka).
//
//                 join                 all have joined, or time is over
//      ┌───────┐ ─────▶ ┌───────────┐ ─────▶ ┌────────────┐ the leader's assignment ┌────────┐
//      │ empty │        │ preparing │        │ completing │ ──────── stored ───────▶│ stable │
//      └───────┘ ◀───── │ rebalance │ ◀───── │ rebalance  │                         └────────┘
//               nobody  └───────────┘        └────────────┘                              │
//               is left       ▲        a member comes, goes or changes                   │
//                             └──────────────────────────────────────────────────────────┘
//
// A pure state machine: an input changes the group at once and leaves in its `GroupTurn` whom to
// answer and what to store. The coordinator appends the record and says once, by `on_written`, what
// became of it: an assignment holds only when it is stored. Time comes with each input; `due` tells
// when the group needs the next one.
//
// Rules kept here: a generation has one protocol that every member speaks; only the leader hears of
// the others; a request of another generation, or of a replaced static member, is refused before it
// changes anything. Members are kept in the order of their ids.

#include "core/base/error_code.h"
#include "core/config/group_config.h"
#include "core/group/group_turn.h"
#include "core/protocol/groups/leave_group.h"
#include "core/trace/tracer.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

enum class ClassicState : std::uint8_t { empty, preparing_rebalance, completing_rebalance, stable };
/// `Empty`, `PreparingRebalance`, `CompletingRebalance`, `Stable`.
std::string_view to_string(ClassicState state);

/// A JoinGroup, with what its body does not say.
struct JoinQuestion {
    const JoinGroupRequest& body;
    std::int16_t version = 0;
    std::string client_id;
    std::string new_member_id;  ///< in case it has none
    Ticket ticket;
};

class ClassicGroup {
public:
    using Members = std::map<std::string, ClassicMember, std::less<>>;

    /// An empty group. `config` and `tracer` outlive it. `now` is the wall's: when it became empty.
    ClassicGroup(std::string id, const GroupConfig& config, Tracer& tracer, WallTime now);
    /// The group as its last record has it; `resume` must follow before other inputs.
    ClassicGroup(std::string id, const GroupConfig& config, Tracer& tracer,
                 const GroupMetadataValue& stored);
    /// A stable group that continues a KIP-848 group; `resume` must follow before other inputs.
    /// Pre: there are members, and they share a protocol.
    ClassicGroup(std::string id, const GroupConfig& config, Tracer& tracer, WallTime now,
                 std::int32_t generation, const Members& members);

    const std::string& id() const { return id_; }
    ClassicState state() const { return state_; }
    bool is_empty() const { return state_ == ClassicState::empty; }
    std::int32_t generation() const { return generation_; }
    /// Nothing: it never had a member (a simple group: only offsets are kept under its name).
    const std::optional<std::string>& protocol_type() const { return protocol_type_; }
    const std::optional<std::string>& protocol() const { return protocol_; }
    const Members& members() const { return members_; }
    const std::string& leader() const { return leader_; }
    /// When it came into its state.
    WallTime state_since() const { return state_since_; }
    /// Do its members read `topic`? True if nobody can tell (ClassicGroup.isSubscribedToTopic).
    bool is_subscribed_to(std::string_view topic) const;
    /// Are the topics that its members read known? Only then may offsets of others be forgotten.
    bool knows_topics() const { return topics_.has_value(); }
    bool is_of_consumers() const { return protocol_type_ == "consumer"; }

    // Inputs.

    /// The coordinator that read the group from its log begins: sessions run from now on.
    void resume(GroupTurn& turn);
    void join(const JoinQuestion& question, GroupTurn& turn);
    void sync(const SyncGroupRequest& request, Ticket ticket, GroupTurn& turn);
    /// REBALANCE_IN_PROGRESS tells a living member to join again.
    ErrorCode heartbeat(std::string_view member, const std::optional<std::string>& instance,
                        std::int32_t generation, Instant now);
    /// One answer for each of `leaving`.
    std::vector<LeaveGroupResponse::MemberResponse> leave(
        const std::vector<LeaveGroupRequest::MemberIdentity>& leaving, GroupTurn& turn);
    /// May a commit be taken? Keeps the member's session, as any request of it does.
    ErrorCode check_commit(std::string_view member, const std::optional<std::string>& instance,
                           std::int32_t generation, Instant now);
    /// The part of that which also applies inside a transaction.
    ErrorCode check_generation(std::string_view id, const std::optional<std::string>& instance,
                               std::int32_t generation) const;
    /// What became of a record that an input asked for: none, or what its client is told.
    void on_written(const GroupWrite& write, ErrorCode error, GroupTurn& turn);
    /// Pre: `due` has come.
    void on_time(GroupTurn& turn);
    /// Moves the end of some members' sessions to `now`, and says how many. `who` is a member ID or
    /// a client.id; empty means all. A member that waits for a response has no session to end.
    std::int32_t expire(std::string_view who, Instant now);
    /// Starts a rebalance that `client` has caused. Pre: the group is stable.
    void rebalance(trace::Rebalance why, const std::string& client, GroupTurn& turn) {
        prepare_rebalance({why, client}, turn);
    }
    /// Responds with `error` to every JoinGroup and SyncGroup that waits.
    void interrupt(ErrorCode error, GroupTurn& turn);
    /// Its coordinator ends: whoever waits is sent away with `error`.
    void dissolve(ErrorCode error, GroupTurn& turn);

    /// When `on_time` is needed next.
    Instant due() const;

    /// Record of the group as it is now.
    GroupMetadataValue record() const;

private:
    /// Why the group rebalances, and whose doing it is.
    struct Cause {
        trace::Rebalance why;
        std::string client;
    };

    // Members.
    ErrorCode check_member(std::string_view member,
                           const std::optional<std::string>& instance) const;
    bool has_seat_for(std::string_view member) const;
    bool speaks_with_all(const JoinGroupRequest& request) const;
    void count_protocols(const ClassicMember& member, std::int32_t change);
    void insert(const std::string& id, ClassicMember member);
    void add_member(const JoinQuestion& question, const std::string& id, GroupTurn& turn);
    void update_member(const std::string& id, const JoinQuestion& question, GroupTurn& turn);
    /// Returns its client id; empty if it is no member.
    std::string remove_member(std::string_view id, trace::Departure departure, GroupTurn& turn);
    /// `client`: whose process the member is from now on.
    void rename_static(const std::string& from, const std::string& to, const std::string& client,
                       GroupTurn& turn);
    void keep(ClassicMember& member, Duration timeout, Instant now);

    // Answers.
    JoinGroupResponse joined(const std::string& member) const;
    void answer_join(ClassicMember& member, JoinGroupResponse response, GroupTurn& turn);
    void answer_sync(ClassicMember& member, SyncGroupResponse response, GroupTurn& turn);
    static void refuse_join(const JoinQuestion& question, ErrorCode error, GroupTurn& turn);

    // Joining.
    void join_as_new(const JoinQuestion& question, GroupTurn& turn);
    void join_again(const JoinQuestion& question, GroupTurn& turn);
    void replace_static(const JoinQuestion& question, const std::string& old_id, GroupTurn& turn);
    void on_replaced(const GroupWrite& write, ErrorCode error, GroupTurn& turn);

    // Rebalancing.
    void rebalance_or_go_on(const Cause& cause, GroupTurn& turn);
    void prepare_rebalance(const Cause& cause, GroupTurn& turn);
    bool have_all_joined() const;
    void complete_join(GroupTurn& turn);
    bool elect_leader_among_joined();
    void begin_generation(GroupTurn& turn);
    std::string select_protocol() const;
    Duration rebalance_timeout() const;
    void learn_topics();
    void enter(ClassicState state, const GroupTurn& turn);

    // The assignment.
    void on_assigned(const GroupWrite& write, ErrorCode error, GroupTurn& turn);
    void withdraw_assignment(ErrorCode error, GroupTurn& turn);

    // Time.
    void on_join_due(GroupTurn& turn);
    void on_sync_due(GroupTurn& turn);
    void end_sessions(GroupTurn& turn);

    // Events.
    trace::Name name(std::string_view text) const { return tracer_.intern(text); }
    void trace_joined(const std::string& id, const ClassicMember& member) const;
    void trace_left(std::string_view id, const ClassicMember& member, trace::Departure how) const;
    void trace_assignment(const std::string& id, const ClassicMember& member) const;

    std::string id_;
    const GroupConfig& config_;
    Tracer& tracer_;
    ClassicState state_ = ClassicState::empty;
    WallTime state_since_;
    std::int32_t generation_ = 0;
    std::optional<std::string> protocol_type_;
    std::optional<std::string> protocol_;
    std::string leader_;  ///< empty: there is none
    Members members_;
    std::int32_t joining_ = 0;                                    ///< members whose JoinGroup waits
    std::map<std::string, std::int32_t, std::less<>> speakers_;   ///< members by protocol
    std::map<std::string, std::string, std::less<>> static_ids_;  ///< by group.instance.id
    std::map<std::string, Instant, std::less<>> invited_;         ///< ids given out, and until when
    std::set<std::string, std::less<>> unsynced_;  ///< joined, but sent no SyncGroup yet
    std::optional<std::set<std::string, std::less<>>> topics_;

    // The first rebalance waits for more members to come (KIP-134).
    bool is_first_ = false;  ///< the group was empty when this rebalance began
    bool came_more_ = false;
    Duration delay_;
    Duration delay_left_;

    Instant join_due_ = Instant::never();
    Instant sync_due_ = Instant::never();
    /// No session ends before it; the real ends are looked at then.
    Instant session_due_ = Instant::never();
};

}  // namespace brokerscope::core
