// What the application's thread does for the group, step by step (ConsumerCoordinator.java of
// Kafka: onJoinPrepare, onJoinComplete, onLeavePrepare).

#include "core/consumer/classic_membership.h"

#include "core/protocol/groups/consumer_protocol.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// A member is cooperative if all its assignors are (ConsumerCoordinator's constructor): Kafka's
/// default, range or cooperative-sticky, is eager.
bool all_are_cooperative(const std::vector<std::string>& assignors) {
    return std::ranges::all_of(
        assignors, [](const auto& name) { return find_assignor(name)->is_cooperative; });
}

}  // namespace

ClassicMembership::ClassicMembership(Env& env, CoordinatorClient& coordinator,
                                     ClusterMetadata& metadata, OwnedPartitions& ownership,
                                     const ConsumerConfig& config, MemberHooks hooks)
    : env_(env),
      coordinator_(coordinator),
      metadata_(metadata),
      owned_(ownership),
      config_(config),
      hooks_(std::move(hooks)),
      is_cooperative_(all_are_cooperative(config.partition_assignment_strategy)),
      retry_at_(env.clock().now()),
      retry_(env.clock(), [this] { hooks_.on_change(); }),
      commit_(env, config, hooks_),
      heartbeat_at_(retry_at_),
      session_until_(retry_at_),
      backoff_(config.client.retry_backoff, config.client.retry_backoff_max),
      jitter_(env.random("consumer/heartbeat")),
      alarm_(env.clock(), [this] { on_alarm(); }) {}

void ClassicMembership::subscribe(std::set<std::string> topics) {
    ASSERT(!topics.empty());
    topics_ = std::move(topics);
    for (const std::string& topic : topics_) metadata_.add_topic(topic);
}

void ClassicMembership::leave(std::function<void()> done) {
    ASSERT(!left_);
    left_ = std::move(done);
    on_application_waits();
    advance();
}

void ClassicMembership::close() {
    retry_.disarm();
    commit_.abandon();
    alarm_.disarm();
    topics_.clear();
}

void ClassicMembership::on_application_waits() {
    waits_ = true;
    poll_until_ = Instant::never();
}

void ClassicMembership::on_application_busy() {
    waits_ = false;
    poll_until_ = env_.clock().now() + config_.max_poll_interval;
    arm_alarm();
}

bool ClassicMembership::is_settled() const {
    return state_ == State::stable && step_ == Step::settled && !rejoin_needed_;
}

void ClassicMembership::advance() {
    if (advancing_ || topics_.empty()) return;
    advancing_ = true;
    while (waits_ && step()) {
    }
    advancing_ = false;
}

/// False: it waits for something that calls `advance` again.
bool ClassicMembership::step() {
    switch (step_) {
        case Step::settled: return left_ ? begin_to_leave() : must_join() && begin();
        case Step::committing: return end_commit();
        case Step::giving_up: return !owned_.is_giving_up() && end_giving_up();
        case Step::joining: return left_ ? begin_to_leave() : joined_ && end_join();
        case Step::leading: return left_ ? begin_to_leave() : lead();
        case Step::syncing: return left_ ? begin_to_leave() : assignment_ && take_up();
        case Step::handing_back: return !owned_.is_giving_up() && hold_assignment();
        case Step::leaving: return !owned_.is_giving_up() && end_leaving();
    }
    UNREACHABLE("a step without a way on");
}

/// ConsumerCoordinator.rejoinNeededOrPending.
bool ClassicMembership::must_join() {
    if (!rejoin_needed_ && leads_ && metadata_.updates() != seen_updates_) {
        seen_updates_ = metadata_.updates();
        if (sizes_of(group_topics_) != group_.partitions)
            request_rejoin("cached metadata has changed");
    }
    if (!rejoin_needed_ && joined_topics_ && *joined_topics_ != topics_)
        request_rejoin("subscription has changed");
    return rejoin_needed_;
}

/// How many partitions each topic has that exists.
std::map<std::string, std::int32_t> ClassicMembership::sizes_of(
    const std::set<std::string>& topics) const {
    std::map<std::string, std::int32_t> sizes;
    for (const std::string& topic : topics)
        if (const TopicMetadata* known = metadata_.topic(topic))
            sizes[topic] = static_cast<std::int32_t>(known->partitions.size());
    return sizes;
}

void ClassicMembership::request_rejoin(std::string_view why) {
    rejoin_reason_ = why;
    rejoin_needed_ = true;
}

/// The generation is over for us. Without a member id all that is owned is lost; an id that may
/// still be valid is kept, so that nobody has to wait for its session to end.
void ClassicMembership::reset_generation(std::string_view why, bool member_id_too) {
    state_ = State::unjoined;
    identity_.generation = -1;
    if (member_id_too) identity_.member_id.clear();
    assignor_ = nullptr;
    request_rejoin(why);
    must_prepare_ = true;
}

bool ClassicMembership::begin() {
    if (retry_at_ > env_.clock().now()) {
        retry_.arm_at(retry_at_);
        return false;
    }
    if (!has_coordinator()) return false;
    if (!must_prepare_) {
        send_join();
        return true;
    }
    step_ = Step::committing;
    commit_.begin(is_cooperative_
                      ? PartitionList{}
                      : PartitionList(owned_.partitions().begin(), owned_.partitions().end()));
    return true;
}

bool ClassicMembership::end_commit() {
    if (!commit_.is_over()) return false;
    give_up();
    return true;
}

void ClassicMembership::give_up() {
    must_prepare_ = false;
    step_ = Step::giving_up;
    const bool is_lost = identity_.generation < 0 || identity_.member_id.empty();
    PartitionList going;
    for (const TopicPartition& partition : owned_.partitions())
        if (is_lost || !is_cooperative_ || !topics_.contains(partition.topic))
            going.push_back(partition);
    if (going.empty() && (is_lost || is_cooperative_)) return;
    tell_and_wait(going, is_lost ? GivenUp::lost : GivenUp::revoked);
}

/// The application is inside its callback now: it has as long as between two polls.
void ClassicMembership::tell_and_wait(const PartitionList& partitions, GivenUp how) {
    poll_until_ = env_.clock().now() + config_.max_poll_interval;
    arm_alarm();
    owned_.give_up(partitions, how);
}

bool ClassicMembership::end_giving_up() {
    on_application_waits();
    step_ = Step::settled;
    return true;
}

/// The answer of SyncGroup is here (ConsumerCoordinator.onJoinComplete).
bool ClassicMembership::take_up() {
    const SharedBytes bytes = *std::exchange(assignment_, std::nullopt);
    step_ = Step::settled;
    must_prepare_ = true;
    if (state_ != State::stable) {
        reset_generation("the generation ended before its assignment was taken up", true);
        return true;
    }
    const auto assignment = decode_assignment(bytes);
    if (!assignment) {
        hooks_.on_error(ErrorCode::inconsistent_group_protocol);
        return false;
    }
    const PartitionList told = one_by_one(assignment->assigned_partitions);
    assigned_ = {told.begin(), told.end()};
    const bool matches = std::ranges::all_of(
        assigned_, [&](const auto& partition) { return topics_.contains(partition.topic); });
    if (!matches) {
        request_rejoin("received assignment does not match the current subscription");
        return true;
    }
    last_ = LastAssignment{told, identity_.generation};
    PartitionList revoked;
    std::ranges::set_difference(owned_.partitions(), assigned_, std::back_inserter(revoked));
    step_ = Step::handing_back;
    if (revoked.empty()) return true;
    request_rejoin("need to revoke partitions and re-join");
    tell_and_wait(revoked, GivenUp::revoked);
    return true;
}

/// Nothing is owned that the assignment does not have: it comes into force.
bool ClassicMembership::hold_assignment() {
    on_application_waits();
    step_ = Step::settled;
    hooks_.on_joined();
    owned_.take_up(assigned_, identity_.generation);
    return true;
}

bool ClassicMembership::begin_to_leave() {
    step_ = Step::leaving;
    const bool is_lost = identity_.generation < 0 || identity_.member_id.empty() ||
                         state_ == State::preparing_rebalance ||
                         state_ == State::completing_rebalance;
    const PartitionList all(owned_.partitions().begin(), owned_.partitions().end());
    if (!all.empty()) tell_and_wait(all, is_lost ? GivenUp::lost : GivenUp::revoked);
    return true;
}

bool ClassicMembership::end_leaving() {
    on_application_waits();
    step_ = Step::settled;
    topics_.clear();
    joined_topics_.reset();
    leads_ = false;
    joined_.reset();
    assignment_.reset();
    send_leave("the consumer is being closed", std::exchange(left_, nullptr));
    return false;
}

std::expected<MemberIdentity, ErrorCode> ClassicMembership::identity() const {
    switch (state_) {
        case State::stable: return identity_;
        case State::preparing_rebalance:
        case State::completing_rebalance: return std::unexpected(ErrorCode::rebalance_in_progress);
        case State::unjoined: return std::unexpected(ErrorCode::unknown_member_id);
    }
    UNREACHABLE("a state without an identity");
}

/// OffsetCommitResponseHandler.
ErrorCode ClassicMembership::on_commit_refused(ErrorCode error, const MemberIdentity& sent) {
    const bool has_moved_on = identity_ != sent;
    const bool is_joining = state_ == State::preparing_rebalance;
    if (error == ErrorCode::rebalance_in_progress) {
        request_rejoin("offset commit failed since group is already rebalancing");
    } else if (error == ErrorCode::fenced_instance_id) {
        if (has_moved_on)
            return is_joining ? ErrorCode::rebalance_in_progress : ErrorCode::illegal_generation;
    } else {
        if (has_moved_on && is_joining) return ErrorCode::rebalance_in_progress;
        reset_generation("a commit was refused", error != ErrorCode::illegal_generation);
    }
    hooks_.on_change();
    return error;
}

}  // namespace brokerscope::core
