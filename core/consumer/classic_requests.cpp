// JoinGroup, SyncGroup and LeaveGroup (the response handlers of Kafka's AbstractCoordinator.java).

#include "core/base/mutant.h"
#include "core/consumer/classic_membership.h"
#include "core/protocol/groups/leave_group.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

constexpr const char* protocol_type = "consumer";
/// What JoinGroup may take beyond the time that the group waits for its members
/// (JOIN_GROUP_TIMEOUT_LAPSE).
constexpr Duration join_lapse = seconds(5);

std::int32_t milliseconds_of(Duration duration) {
    return static_cast<std::int32_t>(duration.ns / 1'000'000);
}

std::optional<std::string> or_null(const std::string& text) {
    return text.empty() ? std::nullopt : std::optional(text);
}

}  // namespace

void ClassicMembership::send_join() {
    state_ = State::preparing_rebalance;
    step_ = Step::joining;
    joined_topics_ = topics_;
    joined_.reset();
    joined_as_ = identity_;
    JoinGroupRequest request;
    request.group_id = config_.group_id;
    request.session_timeout_ms = milliseconds_of(config_.session_timeout);
    request.rebalance_timeout_ms = milliseconds_of(config_.max_poll_interval);
    request.member_id = identity_.member_id;
    request.group_instance_id = or_null(config_.group_instance_id);
    request.protocol_type = protocol_type;
    request.reason = rejoin_reason_;
    for (const std::string& name : config_.partition_assignment_strategy)
        request.protocols.push_back({name, subscription(*find_assignor(name))});
    SendOptions options;
    options.timeout =
        std::max(config_.client.request_timeout, config_.max_poll_interval + join_lapse);
    coordinator_.send(std::move(request),
                      OnAnswer<JoinGroupResponse>([this, ticket = ++ticket_](const auto& answer) {
                          if (step_ != Step::joining || ticket != ticket_) return;
                          joined_ = answer;
                          hooks_.on_change();
                      }),
                      options);
}

SharedBytes ClassicMembership::subscription(const Assignor& assignor) const {
    ConsumerProtocolSubscription subscription;
    subscription.topics.assign(topics_.begin(), topics_.end());
    subscription.user_data = subscription_user_data(assignor, last_);
    subscription.owned_partitions =
        by_topic({owned_.partitions().begin(), owned_.partitions().end()});
    subscription.generation_id = identity_.generation;
    return SharedBytes{encode_subscription(subscription)};
}

/// JoinGroupResponseHandler.
bool ClassicMembership::end_join() {
    const Answer<JoinGroupResponse> answer = *std::exchange(joined_, std::nullopt);
    step_ = Step::settled;
    const ErrorCode error = answer ? answer->error_code : ErrorCode::network_exception;
    if (error != ErrorCode::none) {
        on_join_refused(error, answer ? answer->member_id : std::string{});
        return true;
    }
    // A late answer to an older commit may have put us out meanwhile.
    if (state_ != State::preparing_rebalance) {
        join_again(ErrorCode::rebalance_in_progress);
        return true;
    }
    state_ = State::completing_rebalance;
    identity_ = {answer->generation_id, answer->member_id};
    assignor_ = find_assignor(answer->protocol_name.value_or(""));
    leads_ = answer->leader == answer->member_id;
    begin_heartbeats();
    if (assignor_ == nullptr) {
        join_again(ErrorCode::inconsistent_group_protocol);
    } else if (leads_) {
        begin_to_lead(*answer);
    } else {
        send_sync({});
    }
    return true;
}

void ClassicMembership::begin_to_lead(const JoinGroupResponse& answer) {
    step_ = Step::leading;
    assignment_stands_ = answer.skip_assignment;
    group_.members.clear();
    group_topics_.clear();
    for (const auto& member : answer.members) {
        // Kafka's leader fails on a subscription that it cannot read; here it counts as empty.
        const auto told = decode_subscription(member.metadata);
        GroupMember& known = group_.members[member.member_id];
        if (told) known.subscription = *told;
        known.group_instance_id = member.group_instance_id;
        group_topics_.insert(known.subscription.topics.begin(), known.subscription.topics.end());
    }
    for (const std::string& topic : group_topics_) metadata_.add_topic(topic);
}

void ClassicMembership::on_join_refused(ErrorCode error, const std::string& member_id) {
    if (error == ErrorCode::member_id_required) {
        identity_ = {-1, member_id};
        request_rejoin("need to re-join with the given member-id: " + member_id);
        return;
    }
    if (error == ErrorCode::unknown_member_id && identity_ == joined_as_)
        reset_generation("encountered UNKNOWN_MEMBER_ID from JOIN_GROUP response", true);
    join_again(error);
}

/// The rebalance failed: at once again if only our standing was wrong, soon if that may help.
void ClassicMembership::join_again(ErrorCode error) {
    step_ = Step::settled;
    request_rejoin("rebalance failed due to " + std::string(to_string(error)));
    if (error == ErrorCode::unknown_member_id || error == ErrorCode::illegal_generation ||
        error == ErrorCode::rebalance_in_progress)
        return;
    retry_at_ = env_.clock().now() + config_.client.retry_backoff;
    if (!is_retriable(error)) {
        fail(error);
    } else if (error == ErrorCode::coordinator_not_available ||
               error == ErrorCode::not_coordinator) {
        coordinator_.forget();
    }
}

/// Kafka's poll throws: it is the application's turn. Only if it polls again do we join again; two
/// processes of one group.instance.id would put each other out for ever.
void ClassicMembership::fail(ErrorCode error) {
    on_application_busy();
    hooks_.on_error(error);
}

/// The leader distributes the partitions, once it knows how many there are
/// (ConsumerCoordinator.onLeaderElected). From then on it watches the topics of the whole group.
bool ClassicMembership::lead() {
    // A heartbeat ended the generation while the leader waited for metadata.
    if (assignor_ == nullptr) {
        join_again(ErrorCode::illegal_generation);
        return true;
    }
    const bool all_known = std::ranges::all_of(
        group_topics_, [&](const std::string& topic) { return metadata_.has_answer_about(topic); });
    if (!all_known) return false;
    group_.partitions = sizes_of(group_topics_);
    if (assignment_stands_)
        send_sync({});
    else
        send_sync(assign());
    return true;
}

std::vector<SyncGroupRequest::SyncGroupRequestAssignment> ClassicMembership::assign() const {
    std::vector<SyncGroupRequest::SyncGroupRequestAssignment> assignments;
    for (const auto& [member, partitions] : assignor_->assign(group_)) {
        ConsumerProtocolAssignment assignment;
        assignment.assigned_partitions = by_topic(partitions);
        if (mutated(Mutant::assignment_incomplete) && assignments.empty())
            assignment.assigned_partitions.clear();
        assignments.push_back({member, SharedBytes{encode_assignment(assignment)}});
    }
    return assignments;
}

void ClassicMembership::send_sync(
    std::vector<SyncGroupRequest::SyncGroupRequestAssignment> assignments) {
    if (!has_coordinator()) return join_again(ErrorCode::coordinator_not_available);
    step_ = Step::syncing;
    assignment_.reset();
    SyncGroupRequest request;
    request.group_id = config_.group_id;
    request.generation_id = identity_.generation;
    request.member_id = identity_.member_id;
    request.group_instance_id = or_null(config_.group_instance_id);
    request.protocol_type = protocol_type;
    request.protocol_name = assignor_->name;
    request.assignments = std::move(assignments);
    coordinator_.send(std::move(request),
                      OnAnswer<SyncGroupResponse>([this, sent = identity_](const auto& answer) {
                          on_synced(answer, sent);
                      }));
}

/// SyncGroupResponseHandler. The heartbeat thread may read this answer too: the member is stable
/// from now on, though its application will learn so only in its next poll.
void ClassicMembership::on_synced(const Answer<SyncGroupResponse>& answer,
                                  const MemberIdentity& sent) {
    if (step_ != Step::syncing) return;  // it leaves
    const ErrorCode error = answer ? answer->error_code : ErrorCode::network_exception;
    if (error == ErrorCode::none) {
        if (state_ == State::completing_rebalance) {
            state_ = State::stable;
            rejoin_reason_.clear();
            rejoin_needed_ = false;
            assignment_ = answer->assignment;
        } else {
            join_again(ErrorCode::illegal_generation);
        }
    } else {
        const bool is_unknown = error == ErrorCode::unknown_member_id;
        if ((is_unknown || error == ErrorCode::illegal_generation) && identity_ == sent)
            reset_generation("the coordinator refused SyncGroup", is_unknown);
        join_again(error);
    }
    hooks_.on_change();
}

/// AbstractCoordinator.maybeLeaveGroup. A static member keeps its place until its session ends.
void ClassicMembership::send_leave(std::string_view why, std::function<void()> done) {
    const bool says_so = config_.group_instance_id.empty() && state_ != State::unjoined &&
                         !identity_.member_id.empty() && has_coordinator();
    LeaveGroupRequest request;
    request.group_id = config_.group_id;
    request.member_id = identity_.member_id;
    request.members.push_back({identity_.member_id, std::nullopt, std::string(why)});
    reset_generation("consumer pro-actively leaving the group", true);
    if (!says_so) {
        if (done) done();
        return;
    }
    coordinator_.send(std::move(request),
                      OnAnswer<LeaveGroupResponse>([done = std::move(done)](const auto&) {
                          if (done) done();
                      }));
}

}  // namespace brokerscope::core
