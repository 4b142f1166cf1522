#include "core/controller/controller.h"

#include "core/base/assert.h"
#include "core/controller/controller_impl.h"
#include "core/metadata/record_values.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// The level of metadata.version that Kafka 4.1 writes for a new cluster (4.1-IV1).
constexpr std::int16_t metadata_version_level = 27;

/// How long a voter that shuts down waits for a new leader (KafkaRaftClientDriver).
constexpr Duration graceful_shutdown_max = seconds(5);

/// How often stale brokers are looked for (QuorumController.maybeFenceStaleBrokerPeriodNs).
Duration session_check_period(Duration session_timeout) {
    return std::max(milliseconds(1), session_timeout / 8);
}

}  // namespace

Controller::Controller(Env& env, ControllerOptions options)
    : impl_(std::make_unique<Impl>(env, std::move(options))) {}
Controller::Controller(std::unique_ptr<Env> env, ControllerOptions options)
    : own_env_(std::move(env)), impl_(std::make_unique<Impl>(*own_env_, std::move(options))) {}
Controller::~Controller() = default;
void Controller::on_start() { impl_->start(); }
void Controller::on_connected(ConnectionId connection) { impl_->on_connected(connection); }
void Controller::on_accepted(ConnectionId connection, std::int32_t) {
    impl_->on_accepted(connection);
}
void Controller::on_frame(ConnectionId connection, Frame frame) {
    impl_->on_frame(connection, std::move(frame));
}
void Controller::on_closed(ConnectionId connection, CloseReason reason) {
    impl_->on_closed(connection, reason);
}
void Controller::on_shutdown() { impl_->shut_down(); }
const MetadataImage& Controller::image() const { return impl_->image(); }
Offset Controller::applied_offset() const { return impl_->applied_offset(); }
ErrorCode Controller::elect(const TopicPartition& partition, BrokerId leader, bool unclean) {
    return impl_->elect(partition, leader, unclean);
}

Controller::Impl::Impl(Env& env, ControllerOptions options)
    : env_(env),
      options_(std::move(options)),
      replication_(image_, options_.fixes, options_.config.topic),
      sessions_(options_.config.broker_session_timeout),
      step_(env.clock(), [this] { recover_step(); }),
      session_check_(env.clock(), session_check_period(options_.config.broker_session_timeout),
                     [this] { return fence_stale_broker(); }),
      idle_(env.clock(), [this] { append_no_op(); }),
      balance_(env.clock(), options_.config.leader_imbalance_check_interval,
               [this] { return balance_leaders(); }),
      unclean_(env.clock(), options_.config.unclean_leader_election_interval,
               [this] { return elect_unclean_leaders(); }),
      fetch_deadline_(env.clock(), [this] { on_fetch_deadline(); }),
      shutdown_deadline_(env.clock(), [this] { give_up(); }) {}

void Controller::Impl::start() {
    auto log = MetadataLog::open(env_);
    if (!log) return give_up();
    log_ = std::move(*log);
    step_.arm(Duration{});
}

void Controller::Impl::recover_step() {
    const auto ready = log_->recover_step();
    if (!ready) return give_up();
    if (!*ready) return step_.arm(Duration{});
    join_quorum();
}

void Controller::Impl::join_quorum() {
    const BrokerConfig& config = options_.config;
    RaftConfig quorum{.self = options_.node_id,
                      .voters = {},
                      .election_timeout = config.controller_quorum_election_timeout,
                      .election_backoff_max = config.controller_quorum_election_backoff_max,
                      .fetch_timeout = config.controller_quorum_fetch_timeout,
                      .retry_backoff = config.controller_quorum_retry_backoff};
    for (const Voter& voter : options_.voters) quorum.voters.push_back(voter.id);
    if (quorum.voters.empty()) quorum.voters = {options_.node_id};
    raft_ =
        std::make_unique<Raft>(std::move(quorum), *log_, env_.random("election"), env_.tracer());
    driver_ =
        std::make_unique<RaftDriver>(env_, *raft_,
                                     RaftDriverConfig{options_.voters, options_.cluster_id,
                                                      config.controller_quorum_request_timeout},
                                     [this] {
                                         follow_quorum();
                                         serve_resumed();
                                     });
    committed_ = std::make_unique<CommittedMetadata>(env_, config, *log_, raft_->is_only_voter());
    if (!committed_->recover()) return give_up();
    raft_->start(env_.clock().now());
    if (raft_->is_only_voter()) committed_->skip_to(raft_->high_watermark());
    running_ = true;
    follow_quorum();
    if (running_) env_.network().listen(options_.port);
}

void Controller::Impl::follow_quorum() {
    if (!running_) return;
    driver_->poll();
    if (raft_->has_failed()) return give_up();
    if (active_ && (!raft_->is_leader() || raft_->epoch() != active_epoch_)) become_standby();
    if (!release_committed()) return;
    if (!active_ && raft_->has_committed_own_epoch()) become_active();
    const bool has_other_leader =
        raft_->leader() != no_broker && raft_->leader() != options_.node_id;
    if (shutdown_deadline_.armed() && (has_other_leader || raft_->is_only_voter())) {
        // What is committed is durable already; a log that cannot be closed is recovered next time.
        static_cast<void>(log_->close());
        give_up();
    }
}

bool Controller::Impl::release_committed() {
    if (raft_->has_failed() || !committed_->advance_to(raft_->high_watermark())) {
        give_up();
        return false;
    }
    while (!deferred_.empty() && deferred_.front().committed_at <= committed_->end()) {
        DeferredResponse& next = deferred_.front();
        send(next.connection, next.header, std::move(next.response), next.quiet);
        resume(next.connection);
        deferred_.pop_front();
    }
    complete_fetches();
    return running_;
}

void Controller::Impl::become_active() {
    active_ = true;
    active_epoch_ = raft_->epoch();
    image_ = committed_->image();
    news_end_ = log_->log_end_offset();
    if (!raft_->is_only_voter()) env_.tracer().emit(trace::ControllerActivated{active_epoch_});
    // Nobody knows how long the brokers were silent before: each gets a whole session.
    const Instant now = env_.clock().now();
    sessions_ = BrokerSessions{options_.config.broker_session_timeout};
    for (const auto& [id, broker] : image_.brokers()) sessions_.begin(id, broker.fenced, now);
    for (PeriodicTask* task : {&session_check_, &balance_, &unclean_}) task->begin();
    // A later release that starts on an earlier one's log upgrades its features.
    const bool gains_elr =
        options_.fixes.has(Fix::kip_966) && image_.feature_level(elr_feature) == 0;
    if ((image_.features().empty() || gains_elr) && !propose(bootstrap_records())) return;
    expect_tasks();
    // Zero turns the no-op records off (KafkaConfig.metadataMaxIdleIntervalNs).
    if (options_.config.metadata_max_idle_interval > Duration{})
        idle_.arm(options_.config.metadata_max_idle_interval);
}

/// QuorumController.renounce. The next leader may still commit what was appended here.
void Controller::Impl::become_standby() {
    active_ = false;
    image_ = {};
    committed_->forget_expected();
    idle_.disarm();
    for (PeriodicTask* task : {&session_check_, &balance_, &unclean_}) task->end();
    // Served again, each of these requests now gets NOT_CONTROLLER.
    for (DeferredResponse& deferred : std::exchange(deferred_, {})) {
        connections_.at(deferred.connection).waiting.push_front({{}, std::move(deferred.request)});
        resume(deferred.connection);
    }
}

MetadataRecords Controller::Impl::bootstrap_records() const {
    MetadataRecords records;
    records.emplace_back(FeatureLevelRecord{"metadata.version", metadata_version_level});
    const bool elr = options_.fixes.has(Fix::kip_966);
    records.emplace_back(
        FeatureLevelRecord{std::string(elr_feature), elr ? std::int16_t{1} : std::int16_t{0}});
    // Who is eligible is judged by one min.insync.replicas: no broker may have another one of its
    // own (ActivationRecordsGenerator.recordsForEmptyLog, KAFKA-16540).
    if (elr && !image_.default_config().contains("min.insync.replicas"))
        records.emplace_back(
            ConfigRecord{broker_resource, "", "min.insync.replicas",
                         std::to_string(options_.config.topic.min_insync_replicas)});
    return records;
}

void Controller::Impl::give_up() {
    running_ = active_ = false;
    env_.exit();
}

void Controller::Impl::shut_down() {
    if (!running_) return give_up();
    if (shutdown_deadline_.armed()) return;
    shutdown_deadline_.arm(graceful_shutdown_max);
    raft_->begin_shutdown(env_.clock().now());
    follow_quorum();
    serve_resumed();
}

bool Controller::Impl::propose(const MetadataRecords& records) {
    ASSERT(active_);
    if (records.empty()) return true;
    const Offset base = log_->log_end_offset();
    Bytes batch = metadata_batch(records, env_.clock().wall());
    raft_->append(batch);
    MetadataDelta unused;
    for (const MetadataRecord& record : records) {
        const bool is_consistent = image_.apply(record, unused);
        ASSERT(is_consistent, "a decision of ours contradicts the image that it was made from");
    }
    committed_->expect(base, active_epoch_, std::move(batch), records);
    const bool news = changes_metadata(records);
    if (news) news_end_ = log_->log_end_offset();
    if (news && !raft_->is_only_voter() && !raft_->has_failed())
        env_.tracer().emit(trace::MetadataAppended{base, static_cast<std::int32_t>(records.size()),
                                                   active_epoch_});
    if (!release_committed()) return false;
    if (news) expect_tasks();
    return true;
}

void Controller::Impl::expect_tasks() {
    const Instant now = env_.clock().now();
    session_check_.expect(sessions_.next_check());
    if (options_.config.auto_leader_rebalance_enable && !balance_.is_expected() &&
        replication_.is_any_imbalanced())
        balance_.expect(now);
    if (!unclean_.is_expected() && replication_.is_any_leaderless()) unclean_.expect(now);
}

/// One at a time, so that the next decision sees what this one did (maybeFenceStaleBroker).
bool Controller::Impl::fence_stale_broker() {
    const auto broker = sessions_.find_stale(env_.clock().now());
    if (broker) {
        sessions_.fence(*broker);
        MetadataRecords records;
        const BrokerRegistration* known = image_.find_broker(*broker);
        if (known != nullptr && !known->fenced) replication_.on_fenced(*broker, records);
        if (!propose(records)) return false;
    }
    expect_tasks();
    serve_resumed();
    return broker.has_value();
}

void Controller::Impl::append_no_op() {
    if (!propose({NoOpRecord{}})) return;
    idle_.arm(options_.config.metadata_max_idle_interval);
    serve_resumed();
}

bool Controller::Impl::balance_leaders() {
    MetadataRecords records;
    const bool more = replication_.balance_leaders(records);
    if (!propose(records)) return false;
    expect_tasks();
    serve_resumed();
    return more;
}

bool Controller::Impl::elect_unclean_leaders() {
    MetadataRecords records;
    const bool more = replication_.elect_unclean_leaders(records);
    if (!propose(records)) return false;
    expect_tasks();
    serve_resumed();
    return more;
}

ErrorCode Controller::Impl::elect(const TopicPartition& partition, BrokerId leader, bool unclean) {
    if (!active_) return ErrorCode::not_controller;
    MetadataRecords records;
    const ErrorCode error = replication_.elect_named(partition, leader, unclean, records);
    if (error != ErrorCode::none) return error;
    const bool done = propose(records);
    serve_resumed();
    return done ? ErrorCode::none : ErrorCode::not_controller;
}

void Controller::Impl::on_accepted(ConnectionId connection) {
    connections_.emplace(connection, Connection{});
}

void Controller::Impl::on_connected(ConnectionId connection) {
    if (running_) driver_->on_connected(connection);
}

void Controller::Impl::on_closed(ConnectionId connection, CloseReason reason) {
    if (running_ && driver_->handles(connection)) return driver_->on_closed(connection, reason);
    std::erase_if(deferred_, [&](const auto& one) { return one.connection == connection; });
    fetches_.forget(connection);
    connections_.erase(connection);
}

void Controller::Impl::close(ConnectionId connection) {
    env_.network().close(connection);
    on_closed(connection);
}

void Controller::Impl::on_frame(ConnectionId connection, Frame frame) {
    if (!running_) return;
    if (driver_->handles(connection)) return driver_->on_frame(connection, frame);
    const auto at = connections_.find(connection);
    if (at == connections_.end()) return;
    if (at->second.waiting.size() >= waiting_max) return close(connection);
    at->second.waiting.push_back(std::move(frame));
    serve(connection);
    serve_resumed();
}

void Controller::Impl::serve(ConnectionId connection) {
    while (running_) {
        const auto at = connections_.find(connection);
        if (at == connections_.end() || at->second.parked || at->second.waiting.empty()) return;
        const Frame frame = std::move(at->second.waiting.front());
        at->second.waiting.pop_front();
        auto header = decode_request_header(frame.bytes);
        if (!header) return close(connection);
        dispatch({connection, std::move(header->header), frame.bytes, header->body_at});
    }
}

void Controller::Impl::resume(ConnectionId connection) {
    connections_.at(connection).parked = false;
    resumed_.push_back(connection);
}

void Controller::Impl::serve_resumed() {
    while (!resumed_.empty()) {
        const ConnectionId next = resumed_.front();
        resumed_.pop_front();
        serve(next);
    }
}

void Controller::Impl::send(ConnectionId connection, const RequestHeader& header, Bytes bytes,
                            bool quiet) {
    FrameInfo info;
    info.kind = FrameKind::response;
    info.api = header.api_key;
    info.version = header.api_version;
    info.correlation_id = header.correlation_id;
    info.quiet = quiet;
    env_.network().send(connection, {info, SharedBytes{std::move(bytes)}});
}

}  // namespace brokerscope::core
