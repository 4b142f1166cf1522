#include "core/broker/broker.h"

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "core/broker/broker_lifecycle.h"
#include "core/broker/handlers/admin_handler.h"
#include "core/broker/handlers/coordinator_finder.h"
#include "core/broker/handlers/delete_records_handler.h"
#include "core/broker/handlers/describe_handler.h"
#include "core/broker/handlers/fetch_handler.h"
#include "core/broker/handlers/group_handler.h"
#include "core/broker/handlers/metadata_queries.h"
#include "core/broker/handlers/offsets_handler.h"
#include "core/broker/handlers/produce_handler.h"
#include "core/broker/replicas/directory_assigner.h"
#include "core/broker/replicas/isr_proposer.h"
#include "core/broker/replicas/log_cleaner.h"
#include "core/broker/replicas/replica_fetcher.h"
#include "core/broker/replicas/replica_manager.h"
#include "core/broker/request_gate.h"
#include "core/broker/request_queue.h"
#include "core/broker/share/share_service.h"
#include "core/broker/transactions/marker_handler.h"
#include "core/broker/transactions/marker_sender.h"
#include "core/broker/transactions/producer_ids.h"
#include "core/broker/transactions/transaction_handler.h"
#include "core/client/network_client.h"
#include "core/log/log_dirs.h"
#include "core/metadata/identifiers.h"
#include "core/raft/metadata_observer.h"

#include <fmt/format.h>

#include <functional>
#include <utility>
#include <vector>

namespace brokerscope::core {

namespace {

/// BrokerServer.shutdown waits so long for the controller to let it go.
constexpr Duration controlled_shutdown_max = seconds(300);

/// One alone is the node's root. Its id, which Kafka keeps in `meta.properties`, is reckoned: the
/// same in every life until it is formatted again, and that of no other directory.
std::vector<LogDirectory> log_directories(const BrokerOptions& options) {
    std::vector<std::string> paths = options.config.log_dirs;
    if (paths.size() < 2) paths = {std::string{}};
    std::vector<LogDirectory> directories;
    for (std::string& path : paths) {
        std::string own = fmt::format("{}/{}/log-dir{}{}", options.cluster_id, options.id.value,
                                      path.empty() ? "" : "/", path);
        if (const std::size_t index = directories.size();
            index < options.reformatted.size() && options.reformatted[index] > 0)
            own += fmt::format("#{}", options.reformatted[index]);
        RandomStream stream{hash64(own)};
        directories.push_back({.path = std::move(path), .id = draw_uuid(stream)});
    }
    return directories;
}

}  // namespace

class Broker::Impl {
public:
    Impl(Env& env, BrokerOptions options);

    void start();
    void shut_down();
    /// Whose connection it is; nullptr: somebody else opened it.
    NetworkClient* client_of(ConnectionId connection) {
        for (NetworkClient* client : {&client_, &metadata_client_, &heartbeat_client_,
                                      &marker_client_, &verifier_client_, &share_client_})
            if (client->handles(connection)) return client;
        return nullptr;
    }

    Env& env_;
    const BrokerOptions options_;
    NetworkClient client_;
    /// A Fetch of the metadata log waits at the controller, and what follows it on its connection
    /// with it; a heartbeat that is late ends its connection, and what else is under way there. So
    /// both have one of their own, as in Kafka (NodeToControllerChannelManager).
    NetworkClient metadata_client_;
    NetworkClient heartbeat_client_;
    /// Markers and verifications wait for replication, so they do not share a connection either.
    NetworkClient marker_client_;
    NetworkClient verifier_client_;
    NetworkClient share_client_;
    ControllerLocator locator_;
    LogDirs logs_;
    MetadataObserver observer_;
    std::function<BrokerEpoch()> own_epoch_;
    ReplicaManager replicas_;
    QuotaManager quotas_;
    RequestQueue queue_;
    ProducerIds producer_ids_;
    IsrProposer proposer_;
    DirectoryAssigner assigner_;
    ReplicaFetchers fetchers_;
    ProduceHandler produce_;
    FetchHandler fetch_;
    OffsetsHandler offsets_;
    DeleteRecordsHandler deletions_;
    LogCleaner cleaner_;
    AdminHandler admin_;
    DescribeHandler descriptions_;
    CoordinatorFinder finder_;
    GroupCoordinator groups_;
    GroupHandler group_requests_;
    TransactionVerifier verifier_;
    MarkerSender marker_sender_;
    TransactionCoordinator transactions_;
    TransactionHandler transaction_requests_;
    MarkerHandler markers_;
    std::unique_ptr<ShareService> share_;         ///< null without share groups
    std::unique_ptr<BrokerLifecycle> lifecycle_;  ///< from the end of recovery on

    bool is_serving() const { return is_serving_ && !is_stopped_; }

private:
    NetworkClientConfig client_config(std::string purpose) const;
    MetadataObserverConfig observer_config();
    ControllerLocator* locator() { return options_.voters.size() > 1 ? &locator_ : nullptr; }
    BrokerEpoch registered_epoch() const;
    GroupContext group_context();
    TransactionContext transaction_context();
    void recover();
    void join_cluster();
    void on_metadata(const MetadataDelta& delta);
    void follow_unregistered();
    void on_caught_up();
    void on_news(Partition& partition, PartitionNews news);
    void handle(const Request& request);
    void checkpoint_recovery_points();
    void checkpoint_start_offsets();
    void stop();
    void on_directory_failed(const LogDirectory& directory);
    void go_on_without_failed();
    void halt();
    bool is_leaving() const {
        return lifecycle_ && lifecycle_->state() == BrokerState::pending_controlled_shutdown;
    }

    Timer recovery_timer_;
    Timer recovery_point_timer_;
    Timer start_offset_timer_;
    Timer shutdown_timer_;
    std::vector<Uuid> failed_directories_;  ///< and nothing was done about it yet
    Timer failure_timer_;
    bool is_duplicate_ = false;  ///< the previous process is still registered, or was
    bool has_replicas_ = false;
    bool is_serving_ = false;
    bool is_stopped_ = false;
};

Broker::Impl::Impl(Env& env, BrokerOptions options)
    : env_(env),
      options_(std::move(options)),
      client_(env, client_config("broker")),
      metadata_client_(env, client_config("metadata")),
      heartbeat_client_(env, client_config("heartbeat")),
      marker_client_(env, client_config("markers")),
      verifier_client_(env, client_config("verifications")),
      share_client_(env, client_config("share")),
      locator_(env.clock(), options_.request_timeout),
      logs_(env, log_directories(options_),
            {.config = options_.config.topic,
             .producer_id_expiration = options_.config.producer_id_expiration,
             .fixes = options_.fixes},
            [this](const LogDirectory& directory) { on_directory_failed(directory); }),
      observer_(env, metadata_client_, observer_config(),
                [this](const MetadataImage&, const MetadataDelta& delta) { on_metadata(delta); }),
      own_epoch_([this] { return lifecycle_ ? lifecycle_->broker_epoch() : BrokerEpoch{-1}; }),
      replicas_(
          env, options_, logs_, observer_.image(),
          [this](Partition& partition, PartitionNews news) { on_news(partition, std::move(news)); },
          [this](const TopicIdPartition& replica, const Uuid& directory) {
              assigner_.assign(replica, directory);
          }),
      quotas_(
          {.count = options_.config.quota_window_num, .size = options_.config.quota_window_size}),
      queue_(env,
             {.connections = options_.connections_max,
              .request_bytes = options_.config.socket_request_max_bytes,
              .release = options_.fixes.release()},
             quotas_,
             [this](Request request) {
                 if (admit_request(request, queue_, options_, observer_.image())) handle(request);
             }),
      producer_ids_(env, client_, options_, own_epoch_, locator()),
      proposer_(env, client_, options_, replicas_, own_epoch_, locator()),
      assigner_(
          env, client_, options_, observer_.image(), [this] { return registered_epoch(); },
          locator()),
      fetchers_({.env = env,
                 .client = client_,
                 .options = options_,
                 .replicas = replicas_,
                 .image = observer_.image(),
                 .own_epoch = own_epoch_,
                 .is_leaving = [this] { return is_leaving(); }}),
      produce_(env, replicas_, observer_.image(), queue_),
      fetch_(env, options_, replicas_, observer_.image(), queue_),
      offsets_(replicas_, observer_.image(), queue_),
      deletions_(env, replicas_, observer_.image(), queue_),
      cleaner_(env, options_.config, replicas_, logs_),
      admin_(client_, options_, observer_.image(), producer_ids_, queue_, locator()),
      descriptions_(options_, observer_.image(), logs_, log_directories(options_), queue_),
      finder_(client_, options_, observer_.image(), queue_, locator()),
      groups_(group_context(), [this] { return finder_.offsets_partitions(); }),
      group_requests_(env, groups_, observer_.image(), queue_),
      verifier_(env, verifier_client_, options_, observer_.image()),
      marker_sender_(env, marker_client_, observer_.image()),
      transactions_(transaction_context(),
                    [this] { return finder_.transaction_state_partitions(); }),
      transaction_requests_(transactions_, groups_, observer_.image(), queue_),
      markers_(env, options_, replicas_, groups_, observer_.image(), queue_),
      recovery_timer_(env.clock(), [this] { recover(); }),
      recovery_point_timer_(env.clock(), [this] { checkpoint_recovery_points(); }),
      start_offset_timer_(env.clock(), [this] { checkpoint_start_offsets(); }),
      shutdown_timer_(env.clock(), [this] { stop(); }),
      failure_timer_(env.clock(), [this] { go_on_without_failed(); }) {
    produce_.verify_with(verifier_);
    if (!options_.has_share_groups) return;
    share_ = std::make_unique<ShareService>(ShareContext{
        env, options_, observer_.image(), replicas_, groups_, finder_, share_client_, queue_});
    group_requests_.remove_share_groups_with(share_->groups());
}

/// From the metadata, as in Kafka, so that it works before this process is registered.
BrokerEpoch Broker::Impl::registered_epoch() const {
    const BrokerRegistration* known = observer_.image().find_broker(options_.id);
    return known == nullptr ? BrokerEpoch{-1} : known->epoch;
}

GroupContext Broker::Impl::group_context() {
    return {.env = env_,
            .config = options_.config.group,
            .settle = [this](Partition& partition) { replicas_.settle(partition); },
            .topics = group_topics(observer_.image()),
            .fixes = options_.fixes,
            .settings = std::bind_front(&MetadataImage::group_config, &observer_.image())};
}

TransactionContext Broker::Impl::transaction_context() {
    return {.env = env_,
            .config = options_.config.transaction,
            .transaction_version = options_.transaction_version,
            .fixes = options_.fixes,
            .started = env_.clock().now(),
            .settle = [this](Partition& partition) { replicas_.settle(partition); },
            .next_producer_id = [this] { return producer_ids_.next(); },
            .send_markers = [this](const auto& job) { marker_sender_.send(job); }};
}

NetworkClientConfig Broker::Impl::client_config(std::string purpose) const {
    return {.client_id = env_.name(),
            .request_timeout = options_.request_timeout,
            .purpose = std::move(purpose)};
}

MetadataObserverConfig Broker::Impl::observer_config() {
    return {
        .broker = options_.id,
        .controller = options_.controller,
        .controller_endpoint = options_.controller_endpoint,
        .cluster_id = options_.cluster_id,
        .request_timeout = options_.config.controller_quorum_request_timeout,
        .retry_backoff = options_.config.controller_quorum_retry_backoff,
        .voters = options_.voters,
        .on_leader = [this](const Voter* leader) {
            locator_.set_leader(leader != nullptr ? std::optional{leader->endpoint} : std::nullopt);
        }};
}

void Broker::Impl::start() {
    logs_.open();
    recover();
}

void Broker::Impl::recover() {
    if (logs_.recover_step())
        join_cluster();
    else
        recovery_timer_.arm(Duration{});
}

void Broker::Impl::join_cluster() {
    if (is_stopped_) return;
    BrokerLifecycleConfig config{
        .broker = options_.id,
        .controller_endpoint = options_.controller_endpoint,
        .cluster_id = options_.cluster_id,
        .listeners = {{.name = std::string(client_listener),
                       .endpoint = {.host = options_.host, .port = options_.port}}},
        .rack = options_.rack,
        .heartbeat_interval = options_.config.broker_heartbeat_interval,
        .registration_timeout = options_.config.initial_broker_registration_timeout,
        .previous_broker_epoch = logs_.previous_broker_epoch(),
        .log_dirs = logs_.online(),
        .log_dir_failure_timeout = options_.config.log_dir_failure_timeout,
        .locator = locator()};
    if (options_.outside)
        config.listeners.push_back(
            {.name = std::string(outside_listener), .endpoint = options_.outside->advertised});
    ASSERT(options_.more_outside.size() <= more_outside_listeners.size());
    for (std::size_t i = 0; i < options_.more_outside.size(); ++i)
        config.listeners.push_back({.name = std::string(more_outside_listeners[i]),
                                    .endpoint = options_.more_outside[i].advertised});
    BrokerLifecycleListener listener{.on_caught_up = [this] { on_caught_up(); },
                                     .on_unfenced = [] {},
                                     .on_may_shut_down = [this] { stop(); },
                                     .on_duplicate =
                                         [this] {
                                             is_duplicate_ = true;
                                             follow_unregistered();
                                         }};
    lifecycle_ = std::make_unique<BrokerLifecycle>(
        env_, heartbeat_client_, std::move(config), [this] { return observer_.highest_applied(); },
        std::move(listener));
    observer_.start();
    lifecycle_->start();
    recovery_point_timer_.arm(options_.config.log_flush_offset_checkpoint_interval);
    start_offset_timer_.arm(options_.config.log_flush_start_offset_checkpoint_interval);
}

/// Kafka starts its replicas as soon as it has the current metadata, registered or not
/// (BrokerServer.startup). That shows when a broker restarts within its old session: it is still in
/// the ISR, and fetches while it waits to register. Releases before 3.5, which also brought
/// KIP-903, waited for the registration.
void Broker::Impl::follow_unregistered() {
    if (has_replicas_ || is_stopped_ || !is_duplicate_ || !observer_.is_current() ||
        !options_.fixes.has(Fix::kip_903))
        return;
    has_replicas_ = true;
    if (replicas_.follow_all()) return;
    env_.tracer().emit(trace::LogDirFailed{.halts = true});
    halt();
}

void Broker::Impl::on_caught_up() {
    if (is_serving_ || is_stopped_) return;
    is_serving_ = has_replicas_ = true;
    if (!replicas_.apply_all()) {
        env_.tracer().emit(trace::LogDirFailed{.halts = true});
        return halt();
    }
    replicas_.start();
    cleaner_.start();
    quotas_.apply(observer_.image().client_quotas());
    env_.network().listen(options_.port);
    if (options_.outside) env_.network().listen(options_.outside->port);
    for (const OutsideListener& more : options_.more_outside) env_.network().listen(more.port);
    lifecycle_->ready_to_unfence();
}

void Broker::Impl::on_metadata(const MetadataDelta& delta) {
    // Before the broker is caught up, metadata may be of a past in which it had other partitions.
    if (is_stopped_) return;
    if (!has_replicas_) {
        std::vector<Uuid> configured;
        for (const LogDirectory& directory : log_directories(options_))
            configured.push_back(directory.id);
        assigner_.assign_to_replacement(configured, logs_.online());
        return follow_unregistered();
    }
    replicas_.apply(delta);
    if (delta.client_quotas) quotas_.apply(observer_.image().client_quotas());
    for (const auto& [id, name] : delta.removed_topics) {
        groups_.on_topic_deleted(name);
        if (share_) share_->on_topic_deleted(id);
    }
}

void Broker::Impl::checkpoint_recovery_points() {
    recovery_point_timer_.arm(options_.config.log_flush_offset_checkpoint_interval);
    logs_.checkpoint_recovery_points();
}

void Broker::Impl::checkpoint_start_offsets() {
    start_offset_timer_.arm(options_.config.log_flush_start_offset_checkpoint_interval);
    logs_.checkpoint_start_offsets();
}

void Broker::Impl::shut_down() {
    if (is_stopped_) return;
    if (!lifecycle_ || !options_.config.controlled_shutdown_enable) {
        stop();
        return;
    }
    shutdown_timer_.arm(controlled_shutdown_max);
    replicas_.report_all();  // `on_news` also looks for replicas that have left the ISR
    lifecycle_->begin_controlled_shutdown();
}

void Broker::Impl::stop() {
    if (is_stopped_) return;
    is_stopped_ = true;
    recovery_timer_.disarm();
    recovery_point_timer_.disarm();
    start_offset_timer_.disarm();
    cleaner_.stop();
    shutdown_timer_.disarm();
    failure_timer_.disarm();
    fetchers_.stop();
    proposer_.stop();
    assigner_.stop();
    observer_.stop();
    groups_.stop();
    transactions_.stop();
    verifier_.stop();
    if (has_replicas_) replicas_.stop();
    queue_.close_all();
    client_.close();
    metadata_client_.close();
    heartbeat_client_.close();
    marker_client_.close();
    verifier_client_.close();
    share_client_.close();
    // Without logs there is nothing to leave behind in order: the next start recovers.
    // Kafka loads its logs only once it has caught up with the metadata. Until then, the marker of
    // the previous shutdown stays (BrokerMetadataPublisher.initializeManagers).
    if (lifecycle_)
        logs_.shutdown(has_replicas_ ? lifecycle_->broker_epoch() : logs_.previous_broker_epoch());
    env_.exit();
}

/// Without a log directory, or without that of the metadata, a broker cannot be
/// (ReplicaManager.handleLogDirFailure).
void Broker::Impl::on_directory_failed(const LogDirectory& directory) {
    if (is_stopped_) return;
    const bool halts =
        logs_.online().empty() || directory.path == options_.config.metadata_directory();
    env_.tracer().emit(trace::LogDirFailed{env_.tracer().intern(directory.path), halts});
    if (halts) return halt();
    failed_directories_.push_back(directory.id);
    failure_timer_.arm(Duration{});
}

/// An input of its own, as whoever met the failure is in the middle of something (in Kafka a
/// thread, LogDirFailureHandler).
void Broker::Impl::go_on_without_failed() {
    replicas_.leave_failed_logs();
    for (const Uuid& directory : std::exchange(failed_directories_, {}))
        if (lifecycle_) lifecycle_->report_offline(directory);
}

/// Without marker and checkpoints.
void Broker::Impl::halt() {
    if (is_stopped_) return;
    is_stopped_ = true;
    failure_timer_.disarm();
    fetchers_.stop();
    proposer_.stop();
    assigner_.stop();
    env_.exit();
}

void Broker::Impl::on_news(Partition& partition, PartitionNews news) {
    // Before anything new is written behind the cut: a start trusts what lies below the checkpoint.
    if (news.truncated) logs_.checkpoint_truncation(partition.name());
    if (news.storage_failed) logs_.fail(partition.log());
    if (is_stopped_) return;
    if (news.proposal) proposer_.propose(partition, *std::move(news.proposal));
    if (news.role_changed || is_leaving()) fetchers_.update(partition);
    const bool has_committed = news.hw_advanced && partition.is_leader();
    if (has_committed || news.role_changed) {
        produce_.check(partition);
        markers_.check(partition);
    }
    if (news.appended || news.hw_advanced || news.role_changed) fetch_.check(partition);
    if (news.start_advanced || news.role_changed) deletions_.check(partition);
    // Last: a coordinator may append again, and that is news, too.
    if (news.role_changed) groups_.on_role(partition);
    if (has_committed) groups_.on_watermark(partition);
    if (news.role_changed) transactions_.on_role(partition);
    if (has_committed) transactions_.on_watermark(partition);
    if (share_) share_->on_news(partition, news);
}

void Broker::Impl::handle(const Request& request) {
    switch (request.id.api) {
        case ApiKey::produce: produce_.handle(request); return;
        case ApiKey::fetch: fetch_.handle(request); return;
        case ApiKey::delete_records: deletions_.handle(request); return;
        case ApiKey::list_offsets: offsets_.handle_list_offsets(request); return;
        case ApiKey::offset_for_leader_epoch:
            offsets_.handle_offset_for_leader_epoch(request);
            return;
        case ApiKey::api_versions: admin_.handle_api_versions(request); return;
        case ApiKey::metadata: admin_.handle_metadata(request); return;
        case ApiKey::init_producer_id:
            admin_.handle_init_producer_id(request, [this](const RequestId& id, const auto& body) {
                transaction_requests_.init_producer_id(id, body);
            });
            return;
        case ApiKey::txn_offset_commit:
            group_requests_.commit_in_transaction(request, replicas_, verifier_);
            return;
        case ApiKey::write_txn_markers: markers_.write_markers(request); return;
        case ApiKey::describe_producers: markers_.describe_producers(request); return;
        case ApiKey::create_topics: admin_.handle_create_topics(request); return;
        case ApiKey::create_partitions: admin_.handle_create_partitions(request); return;
        case ApiKey::delete_topics: admin_.handle_delete_topics(request); return;
        case ApiKey::elect_leaders: admin_.handle_elect_leaders(request); return;
        case ApiKey::describe_quorum: admin_.handle_describe_quorum(request); return;
        case ApiKey::alter_partition_reassignments:
        case ApiKey::list_partition_reassignments: admin_.handle_reassignments(request); return;
        case ApiKey::describe_client_quotas: admin_.handle_describe_quotas(request); return;
        case ApiKey::alter_configs:
        case ApiKey::incremental_alter_configs: admin_.handle_alter_configs(request); return;
        case ApiKey::alter_client_quotas: admin_.handle_alter_quotas(request); return;
        case ApiKey::describe_acls:
        case ApiKey::create_acls:
        case ApiKey::delete_acls: admin_.handle_acls(request); return;
        case ApiKey::describe_user_scram_credentials:
        case ApiKey::alter_user_scram_credentials: admin_.handle_scram_credentials(request); return;
        case ApiKey::find_coordinator: finder_.handle(request); return;
        default:
            if (!group_requests_.handle(request) && !descriptions_.handle(request) &&
                !transaction_requests_.handle(request) && !(share_ && share_->handle(request)))
                queue_.close(request.id);
            return;
    }
}

Broker::Broker(Env& env, BrokerOptions options)
    : impl_(std::make_unique<Impl>(env, std::move(options))) {}
Broker::~Broker() = default;

void Broker::on_start() { impl_->start(); }
void Broker::on_connected(ConnectionId connection) {
    if (NetworkClient* client = impl_->client_of(connection)) client->on_connected(connection);
}
void Broker::on_accepted(ConnectionId connection, std::int32_t port) {
    const BrokerOptions& options = impl_->options_;
    std::string_view listener =
        options.outside && options.outside->port == port ? outside_listener : client_listener;
    for (std::size_t i = 0; i < options.more_outside.size(); ++i)
        if (options.more_outside[i].port == port) listener = more_outside_listeners[i];
    impl_->queue_.on_accepted(connection, listener);
}
void Broker::on_frame(ConnectionId connection, Frame frame) {
    if (NetworkClient* client = impl_->client_of(connection))
        client->on_frame(connection, frame);
    else
        impl_->queue_.on_frame(connection, std::move(frame));
}
void Broker::on_closed(ConnectionId connection, CloseReason reason) {
    if (NetworkClient* client = impl_->client_of(connection)) {
        client->on_closed(connection, reason);
        return;
    }
    if (reason == CloseReason::orderly)
        impl_->queue_.on_peer_closed(connection);
    else
        impl_->queue_.on_closed(connection);
    impl_->fetch_.on_closed(connection);
    if (impl_->share_) impl_->share_->on_closed(connection);
}
void Broker::on_shutdown() { impl_->shut_down(); }
bool Broker::is_serving() const { return impl_->is_serving(); }
const MetadataImage& Broker::image() const { return impl_->observer_.image(); }
void Broker::emit_digests() { impl_->replicas_.emit_digests(); }

bool Broker::expire_members(const std::string& group, const std::string& member) {
    return is_serving() && impl_->groups_.expire(group, member) > 0;
}

bool Broker::expire_transaction(const std::string& transactional_id) {
    if (!is_serving()) return false;
    const auto shard = impl_->transactions_.shard_of(transactional_id);
    return shard && (*shard)->expire(transactional_id);
}

}  // namespace brokerscope::core
