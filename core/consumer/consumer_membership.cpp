// What becomes of the partitions of a member in the protocol `consumer`, step by step
// (AbstractMembershipManager.java of Kafka: maybeReconcile, revokeAndAssign, transitionToFenced).

#include "core/consumer/consumer_membership.h"
#include "core/consumer/member_id.h"

#include <algorithm>

namespace brokerscope::core {

namespace {}  // namespace

ConsumerMembership::ConsumerMembership(Env& env, CoordinatorClient& coordinator,
                                       ClusterMetadata& metadata, OwnedPartitions& owned,
                                       const ConsumerConfig& config, MemberHooks hooks,
                                       bool notices_overrun_late)
    : env_(env),
      coordinator_(coordinator),
      metadata_(metadata),
      owned_(owned),
      config_(config),
      hooks_(std::move(hooks)),
      notices_overrun_late_(notices_overrun_late),
      member_id_(draw_member_id(env.random("consumer/member-id"))),
      commit_(env, config, hooks_),
      heartbeat_at_(env.clock().now()),
      backoff_(config.client.retry_backoff, config.client.retry_backoff_max),
      jitter_(env.random("consumer/heartbeat")),
      alarm_(env.clock(), [this] { hooks_.on_change(); }) {}

void ConsumerMembership::subscribe(std::set<std::string> topics) {
    ASSERT(!topics.empty());
    topics_ = std::move(topics);
    for (const std::string& topic : topics_) metadata_.add_topic(topic);
    if (state_ != State::out) return;  // the next heartbeat tells
    state_ = State::joining;
    at_once_ = true;
}

void ConsumerMembership::leave(std::function<void()> done) {
    ASSERT(!left_);
    left_ = std::move(done);
    on_application_waits();
    advance();
}

void ConsumerMembership::close() {
    state_ = State::out;
    step_ = Step::settled;
    commit_.abandon();
    alarm_.disarm();
}

void ConsumerMembership::on_application_waits() {
    waits_ = true;
    poll_until_ = Instant::never();
    if (state_ != State::stale) return;
    state_ = State::joining;
    at_once_ = true;
}

void ConsumerMembership::on_application_busy() {
    waits_ = false;
    poll_until_ = env_.clock().now() + config_.max_poll_interval;
    if (next_wakeup() < alarm_.due()) alarm_.arm_at(next_wakeup());
}

bool ConsumerMembership::is_settled() const {
    return state_ == State::member && step_ == Step::settled && target_ && held_ == target_;
}

void ConsumerMembership::advance() {
    if (std::exchange(advancing_, true)) return;
    while (may_go_on() && step()) {
    }
    advancing_ = false;
    beat();
}

/// Callbacks, and which offsets are to be committed, are the application's thread's; the rest is
/// done behind its back.
bool ConsumerMembership::may_go_on() const {
    const bool commits_first =
        step_ == Step::settled && state_ != State::fenced && config_.enable_auto_commit;
    return waits_ || (!owned_.has_listener() && !commits_first);
}

/// False: it waits for something that calls `advance` again.
bool ConsumerMembership::step() {
    switch (step_) {
        case Step::settled:
            if (left_) return begin_to_leave();
            if (state_ == State::fenced) return begin_to_lose();
            return state_ == State::member && held_ != target_ && begin_to_reconcile();
        case Step::committing: return end_commit();
        case Step::giving_up: return !owned_.is_giving_up() && end_giving_up();
        case Step::losing: return !owned_.is_giving_up() && end_losing();
        case Step::leaving: return !owned_.is_giving_up() && end_leaving();
    }
    UNREACHABLE("a step without a way on");
}

/// Nothing while the name of a topic is not known.
std::optional<std::set<TopicPartition>> ConsumerMembership::by_name(const ByTopic& partitions) {
    std::set<TopicPartition> named;
    for (const auto& [id, numbers] : partitions) {
        const std::string& name = metadata_.topic_name(id);
        if (name.empty()) {
            metadata_.request_update();
            return std::nullopt;
        }
        for (const std::int32_t number : numbers) named.insert({name, number});
    }
    return named;
}

bool ConsumerMembership::begin_to_reconcile() {
    const auto named = by_name(*target_);
    if (!named) return false;
    reconciled_ = *target_;
    reconciled_names_ = *named;
    PartitionList going;
    std::ranges::set_difference(owned_.partitions(), reconciled_names_, std::back_inserter(going));
    step_ = Step::committing;
    commit_.begin(std::move(going));
    return true;
}

bool ConsumerMembership::end_commit() {
    if (state_ != State::member) {
        commit_.abandon();
        step_ = Step::settled;
        return true;
    }
    if (!commit_.is_over()) return false;
    PartitionList going;
    std::ranges::set_difference(owned_.partitions(), reconciled_names_, std::back_inserter(going));
    step_ = Step::giving_up;
    if (!going.empty()) tell_and_wait(going, GivenUp::revoked);
    return true;
}

/// The application is inside its callback now: it has as long as between two polls.
void ConsumerMembership::tell_and_wait(const PartitionList& partitions, GivenUp how) {
    poll_until_ = env_.clock().now() + config_.max_poll_interval;
    owned_.give_up(partitions, how);
}

/// Takes up what is new and says so at once: others wait for what we gave up.
bool ConsumerMembership::end_giving_up() {
    if (waits_) poll_until_ = Instant::never();
    step_ = Step::settled;
    if (state_ != State::member) return true;
    held_ = reconciled_;
    at_once_ = true;
    hooks_.on_joined();
    owned_.take_up(reconciled_names_, epoch_);
    return true;
}

bool ConsumerMembership::begin_to_lose() {
    step_ = Step::losing;
    const PartitionList all(owned_.partitions().begin(), owned_.partitions().end());
    if (!all.empty()) tell_and_wait(all, GivenUp::lost);
    return true;
}

bool ConsumerMembership::end_losing() {
    if (waits_) poll_until_ = Instant::never();
    step_ = Step::settled;
    if (state_ == State::fenced) state_ = next_;
    if (state_ == State::stale && waits_) state_ = State::joining;
    at_once_ = state_ == State::joining;
    return true;
}

bool ConsumerMembership::begin_to_leave() {
    step_ = Step::leaving;
    const PartitionList all(owned_.partitions().begin(), owned_.partitions().end());
    const bool is_member = state_ == State::member && epoch_ > 0;
    if (!all.empty()) tell_and_wait(all, is_member ? GivenUp::revoked : GivenUp::lost);
    return true;
}

bool ConsumerMembership::end_leaving() {
    step_ = Step::settled;
    std::function<void()> done = std::exchange(left_, nullptr);
    const bool says_so = state_ == State::member && coordinator_.ready();
    const ConsumerGroupHeartbeatRequest goodbye = heartbeat(leaving_epoch());
    put_out(State::out);
    state_ = State::out;
    if (says_so)
        coordinator_.send(goodbye, OnAnswer<ConsumerGroupHeartbeatResponse>(
                                       [done = std::move(done)](const auto&) { done(); }));
    else
        done();
    return false;
}

std::expected<MemberIdentity, ErrorCode> ConsumerMembership::identity() const {
    return MemberIdentity{state_ == State::member ? epoch_ : -1, member_id_};
}

/// The next heartbeat learns what is wrong; a commit changes nothing.
ErrorCode ConsumerMembership::on_commit_refused(ErrorCode error, const MemberIdentity&) {
    return error;
}

}  // namespace brokerscope::core
