#include "core/consumer/group_client.h"

#include "core/client/client_setup.h"
#include "core/consumer/classic_membership.h"
#include "core/consumer/consumer_membership.h"

#include <utility>

namespace brokerscope::core {

namespace {

CoordinatorClientConfig coordinator_config(const ConsumerConfig& config,
                                           const GroupClient::Options& options) {
    return {.kind = CoordinatorKind::group,
            .key = config.group_id,
            .network = network_config(config.client, options.client_id, options.caps,
                                      "consumer/coordinator"),
            .backoff = config.client.retry_backoff,
            .backoff_max = config.client.retry_backoff_max};
}

OffsetCommits::Config commits_config(const ConsumerConfig& config) {
    OffsetCommits::Config commits{
        .group_id = config.group_id,
        .instance_id = std::nullopt,
        .api_timeout = config.default_api_timeout,
        .backoff = config.client.retry_backoff,
        .backoff_max = config.client.retry_backoff_max,
        .fetches_as_member = config.group_protocol == GroupProtocol::consumer};
    if (!config.group_instance_id.empty()) commits.instance_id = config.group_instance_id;
    return commits;
}

}  // namespace

GroupClient::GroupClient(Env& env, NetworkClient& brokers, ClusterMetadata& metadata,
                         const ConsumerConfig& config, Options options, GroupHooks hooks)
    : env_(env),
      hooks_(std::move(hooks)),
      coordinator_(env, brokers, metadata, coordinator_config(config, options), hooks_.on_change),
      commits_(env, coordinator_, commits_config(config),
               {.identity = [this]() -> std::expected<MemberIdentity, ErrorCode> {
                    if (!subscribed_) return MemberIdentity{};
                    return member_->identity();
                },
                .refused =
                    [this](ErrorCode error, const MemberIdentity& sent) {
                        return subscribed_ ? member_->on_commit_refused(error, sent) : error;
                    }},
               hooks_.on_change),
      auto_commit_(env, commits_, config, options.profile, hooks_.consumed,
                   [this] {
                       if (waits_) hooks_.on_change();
                   }),
      owned_(
          env, config.group_id, std::move(options.callbacks),
          [this](const std::set<TopicPartition>& owned) {
              auto_commit_.forget(
                  [&](const TopicPartition& partition) { return owned.contains(partition); });
              hooks_.own(owned);
          },
          hooks_.on_change),
      has_network_thread_(options.has_network_thread),
      leave_timer_(env.clock(), [this] { end_leaving(); }) {
    ASSERT(!config.group_id.empty());
    MemberHooks member{.commit_before_rebalance =
                           [this](const PartitionList& going, OnCommitted on_answer) {
                               hooks_.hold(going);
                               auto_commit_.commit_now(CommitMode::async, std::move(on_answer));
                           },
                       .on_joined = [this] { auto_commit_.restart(); },
                       .on_error = hooks_.on_error,
                       .on_change = hooks_.on_change};
    if (config.group_protocol == GroupProtocol::consumer)
        member_ = std::make_unique<ConsumerMembership>(env, coordinator_, metadata, owned_, config,
                                                       std::move(member), has_network_thread_);
    else
        member_ = std::make_unique<ClassicMembership>(env, coordinator_, metadata, owned_, config,
                                                      std::move(member));
}

void GroupClient::subscribe(std::set<std::string> topics) {
    subscribed_ = true;
    member_->subscribe(std::move(topics));
    hooks_.on_change();
}

void GroupClient::on_poll() {
    if (owned_.is_giving_up()) return;
    if (!std::exchange(waits_, true)) auto_commit_.on_poll();
    member_->on_application_waits();
    tell();
    advance();
}

void GroupClient::on_polled() {
    // Records that come while it works do not give it more time.
    if (!std::exchange(waits_, false)) return;
    member_->on_application_busy();
}

void GroupClient::commit(Offsets offsets, CommitMode mode, OnCommitted on_answer) {
    commits_.commit(std::move(offsets), mode, false, std::move(on_answer));
    if (subscribed_ && has_network_thread_) member_->on_application_commits();
}

void GroupClient::advance() {
    if (closed_ || std::exchange(advancing_, true)) return;
    if (const auto refusal = coordinator_.take_refusal()) hooks_.on_error(*refusal);
    commits_.advance();
    // In any state, and before the callback about lost partitions has run
    // (ApplicationEventProcessor.process(PollEvent)).
    if (waits_ && !left_ && has_network_thread_) auto_commit_.advance_unless_in_flight();
    if (subscribed_) member_->advance();
    // While a rebalance is due or under way, the classic consumer commits only on its account.
    if (waits_ && !left_ && !has_network_thread_ && is_settled()) auto_commit_.advance();
    advancing_ = false;
}

/// ConsumerCoordinator.close: commits first, so that whoever takes over begins behind us.
void GroupClient::leave(Duration timeout, std::function<void()> done) {
    ASSERT(!left_);
    left_ = std::move(done);
    waits_ = true;
    leave_timer_.arm(timeout);
    auto_commit_.commit_now(CommitMode::sync, [this](ErrorCode) {
        if (!left_) return;
        if (subscribed_)
            member_->leave([this] { end_leaving(); });
        else
            end_leaving();
    });
}

void GroupClient::end_leaving() {
    leave_timer_.disarm();
    subscribed_ = false;
    if (left_) std::exchange(left_, nullptr)();
}

void GroupClient::close() {
    closed_ = true;
    leave_timer_.disarm();
    left_ = nullptr;
    subscribed_ = false;
    auto_commit_.close();
    member_->close();
    owned_.close();
    commits_.close();
    coordinator_.close();
}

}  // namespace brokerscope::core
