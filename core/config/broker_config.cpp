#include "core/config/broker_config.h"

#include "core/config/assignor_names.h"
#include "core/config/share_rows.h"
#include "core/config/topic_rows.h"

#include <ranges>

namespace brokerscope::core {

namespace {

ConfigResult read_assignors(BrokerConfig& config, const ConfigKey& key, std::string_view text) {
    constexpr std::array known{AssignorName{"uniform", "UniformAssignor"},
                               AssignorName{"range", "RangeAssignor"}};
    return parse_assignors(key.name, known, text, config.group.consumer_assignors);
}

/// `/data/a/` and `data/a` are one directory, below the node's root.
std::string_view without_slashes(std::string_view path) {
    while (path.starts_with('/') || path.starts_with(' ')) path.remove_prefix(1);
    while (path.ends_with('/') || path.ends_with(' ')) path.remove_suffix(1);
    return path;
}

bool lies_in(std::string_view inner, std::string_view outer) {
    return inner.starts_with(outer) && (inner.size() == outer.size() || inner[outer.size()] == '/');
}

/// What lies in a log directory is taken for a log: no other one may (LogManager.loadLogs).
ConfigResult read_log_dirs(BrokerConfig& config, const ConfigKey& key, std::string_view text) {
    std::vector<std::string> paths;
    for (const auto part : std::views::split(text, ',')) {
        const std::string_view path = without_slashes(std::string_view(part.begin(), part.end()));
        if (path.empty()) continue;
        constexpr std::size_t paths_max = 100;
        if (paths.size() == paths_max)
            return std::unexpected(
                fmt::format("{}: the limit is {} directories", key.name, paths_max));
        for (const std::string& other : paths)
            if (lies_in(path, other) || lies_in(other, path))
                return std::unexpected(
                    fmt::format("{}: {} and {} are the same directory, or one contains the other",
                                key.name, other, path));
        paths.emplace_back(path);
    }
    config.log_dirs = std::move(paths);
    return {};
}

ConfigResult read_metadata_log_dir(BrokerConfig& config, const ConfigKey&, std::string_view text) {
    config.metadata_log_dir = without_slashes(text);
    return {};
}

ConfigResult read_replica_selector(BrokerConfig& config, const ConfigKey& key,
                                   std::string_view text) {
    config.selects_replica_by_rack =
        text == "org.apache.kafka.common.replica.RackAwareReplicaSelector" ||
        text == "RackAwareReplicaSelector";
    if (config.selects_replica_by_rack || text.empty()) return {};
    return wrong_value(key, "RackAwareReplicaSelector, or an empty value for the leader", text);
}

ConfigResult read_authorizer(BrokerConfig& config, const ConfigKey& key, std::string_view text) {
    config.has_authorizer = text == standard_authorizer;
    if (config.has_authorizer || text.empty()) return {};
    return wrong_value(key, standard_authorizer, text);
}

/// Separated by semicolons, because the name in a certificate contains commas.
ConfigResult read_super_users(BrokerConfig& config, const ConfigKey& key, std::string_view text) {
    config.super_users.clear();
    for (const auto part : std::views::split(text, ';')) {
        std::string_view user(part.begin(), part.end());
        while (user.starts_with(' ')) user.remove_prefix(1);
        while (user.ends_with(' ')) user.remove_suffix(1);
        if (user.empty()) continue;
        if (!user.contains(':')) return wrong_value(key, "principals such as User:admin", user);
        config.super_users.emplace_back(user);
    }
    return {};
}

constexpr bool is_named(const TopicRow& row, std::string_view name) {
    const std::array<BrokerName, 3> names = row.broker_names();
    return std::ranges::find(names, name, &BrokerName::name) != names.end();
}

/// What the broker says for all topics.
ConfigResult read_for_topics(BrokerConfig& config, const ConfigKey& key, std::string_view text) {
    const auto row = std::ranges::find_if(
        topic_rows, [&](const TopicRow& candidate) { return is_named(candidate, key.name); });
    ASSERT(row != topic_rows.end());
    TopicConfig probe;
    if (auto read = row->setting.read(probe, key, text); !read) return read;
    config.settings.insert_or_assign(std::string(key.name), std::string(text));
    config.topic.take_from_broker(config.settings);
    // It says how often brokers look, and, where nothing else does, how long a log may wait.
    if (key.name == "log.flush.scheduler.interval.ms")
        return read_value(key, text, config.log_flush_scheduler_interval);
    return {};
}

namespace broker_table {
using enum ConfigType;
constexpr std::nullptr_t known = nullptr;  ///< to Kafka, not to us

constexpr auto rows = std::to_array<ConfigRow<BrokerConfig>>({
    {"add.partitions.to.txn.retry.backoff.max.ms", milliseconds, "100",
     field<&BrokerConfig::transaction, &TransactionConfig::add_partitions_retry_backoff_max>, 0,
     INT32_MAX},
    {"add.partitions.to.txn.retry.backoff.ms", milliseconds, "20",
     field<&BrokerConfig::transaction, &TransactionConfig::add_partitions_retry_backoff>, 1,
     INT32_MAX},
    {"advertised.listeners", text, ""},
    {"allow.everyone.if.no.acl.found", boolean, "false",
     field<&BrokerConfig::allow_everyone_if_no_acl_found>},
    {"alter.config.policy.class.name", text, ""},
    {"alter.log.dirs.replication.quota.window.num", count, "11"},
    {"alter.log.dirs.replication.quota.window.size.seconds", seconds, "1"},
    {"authorizer.class.name", text, "", read_authorizer},
    {"auto.create.topics.enable", boolean, "true", field<&BrokerConfig::auto_create_topics_enable>},
    {"auto.leader.rebalance.enable", boolean, "true",
     field<&BrokerConfig::auto_leader_rebalance_enable>},
    {"background.threads", count, "10"},
    {"broker.heartbeat.interval.ms", milliseconds, "2000",
     field<&BrokerConfig::broker_heartbeat_interval>, 1, INT32_MAX},
    {"broker.id", count, "-1"},
    {"broker.rack", text, ""},
    {"broker.session.timeout.ms", milliseconds, "9000",
     field<&BrokerConfig::broker_session_timeout>, 1, INT32_MAX},
    {"client.quota.callback.class", text, ""},
    {"config.providers", text, ""},
    {"connection.failed.authentication.delay.ms", milliseconds, "100"},
    {"connections.max.idle.ms", milliseconds, "600000"},
    {"connections.max.reauth.ms", milliseconds, "0"},
    {"controlled.shutdown.enable", boolean, "true",
     field<&BrokerConfig::controlled_shutdown_enable>},
    {"controller.listener.names", text, ""},
    {"controller.performance.always.log.threshold.ms", milliseconds, "2000"},
    {"controller.performance.sample.period.ms", milliseconds, "60000"},
    {"controller.quorum.append.linger.ms", milliseconds, "25"},
    {"controller.quorum.auto.join.enable", boolean, "false"},
    {"controller.quorum.bootstrap.servers", text, ""},
    {"controller.quorum.election.backoff.max.ms", milliseconds, "1000",
     field<&BrokerConfig::controller_quorum_election_backoff_max>, 0, INT32_MAX},
    {"controller.quorum.election.timeout.ms", milliseconds, "1000",
     field<&BrokerConfig::controller_quorum_election_timeout>, 0, INT32_MAX},
    {"controller.quorum.fetch.timeout.ms", milliseconds, "2000",
     field<&BrokerConfig::controller_quorum_fetch_timeout>, 1, INT32_MAX},
    {"controller.quorum.request.timeout.ms", milliseconds, "2000",
     field<&BrokerConfig::controller_quorum_request_timeout>, 1, INT32_MAX},
    {"controller.quorum.retry.backoff.ms", milliseconds, "20",
     field<&BrokerConfig::controller_quorum_retry_backoff>, 0, INT32_MAX},
    {"controller.quorum.voters", text, ""},
    {"controller.quota.window.num", count, "11"},
    {"controller.quota.window.size.seconds", seconds, "1"},
    {"controller.socket.timeout.ms", milliseconds, "30000"},
    {"create.topic.policy.class.name", text, ""},
    {"default.replication.factor", count, "1", field<&BrokerConfig::default_replication_factor>, 1,
     INT16_MAX},
    {"delegation.token.expiry.check.interval.ms", milliseconds, "3600000"},
    {"delegation.token.expiry.time.ms", milliseconds, "86400000"},
    {"delegation.token.max.lifetime.ms", milliseconds, "604800000"},
    {"delegation.token.secret.key", text, ""},
    {"delete.records.purgatory.purge.interval.requests", count, "1"},
    {"delete.topic.enable", boolean, "true"},
    {"early.start.listeners", text, ""},
    {"fetch.max.bytes", bytes, "57671680", field<&BrokerConfig::fetch_max_bytes>, 1024, INT32_MAX},
    {"fetch.purgatory.purge.interval.requests", count, "1000"},
    {"follower.replication.throttled.rate", count, "9223372036854775807",
     field<&BrokerConfig::follower_replication_throttled_rate>, 0},
    {"group.consumer.assignment.interval.ms", milliseconds, "1000",
     field<&BrokerConfig::group, &GroupConfig::consumer_assignment_interval>, 0, INT32_MAX},
    {"group.consumer.assignors", text, "uniform,range", read_assignors},
    {"group.consumer.heartbeat.interval.ms", milliseconds, "5000",
     field<&BrokerConfig::group, &GroupConfig::consumer_heartbeat_interval>, 1, INT32_MAX},
    {"group.consumer.max.assignment.interval.ms", milliseconds, "15000",
     field<&BrokerConfig::group, &GroupConfig::consumer_max_assignment_interval>, 0, INT32_MAX},
    {"group.consumer.max.heartbeat.interval.ms", milliseconds, "15000",
     field<&BrokerConfig::group, &GroupConfig::consumer_max_heartbeat_interval>, 1, INT32_MAX},
    {"group.consumer.max.session.timeout.ms", milliseconds, "60000",
     field<&BrokerConfig::group, &GroupConfig::consumer_max_session_timeout>, 1, INT32_MAX},
    {"group.consumer.max.size", count, "2147483647",
     field<&BrokerConfig::group, &GroupConfig::consumer_max_size>, 1, INT32_MAX},
    {"group.consumer.migration.policy", choice, "bidirectional",
     field<&BrokerConfig::group, &GroupConfig::consumer_migration_policy>, INT64_MIN, INT64_MAX,
     "disabled|upgrade|downgrade|bidirectional"},
    {"group.consumer.min.assignment.interval.ms", milliseconds, "0",
     field<&BrokerConfig::group, &GroupConfig::consumer_min_assignment_interval>, 0, INT32_MAX},
    {"group.consumer.min.heartbeat.interval.ms", milliseconds, "5000",
     field<&BrokerConfig::group, &GroupConfig::consumer_min_heartbeat_interval>, 1, INT32_MAX},
    {"group.consumer.min.session.timeout.ms", milliseconds, "45000",
     field<&BrokerConfig::group, &GroupConfig::consumer_min_session_timeout>, 1, INT32_MAX},
    {"group.consumer.regex.refresh.interval.ms", milliseconds, "600000"},
    {"group.consumer.session.timeout.ms", milliseconds, "45000",
     field<&BrokerConfig::group, &GroupConfig::consumer_session_timeout>, 1, INT32_MAX},
    {"group.coordinator.append.linger.ms", milliseconds, "5"},
    {"group.coordinator.rebalance.protocols", text, "classic,consumer,streams"},
    {"group.coordinator.threads", count, "4"},
    {"group.initial.rebalance.delay.ms", milliseconds, "3000",
     field<&BrokerConfig::group, &GroupConfig::initial_rebalance_delay>, 0, INT32_MAX},
    {"group.max.session.timeout.ms", milliseconds, "1800000",
     field<&BrokerConfig::group, &GroupConfig::max_session_timeout>, 0, INT32_MAX},
    {"group.max.size", count, "2147483647", field<&BrokerConfig::group, &GroupConfig::max_size>, 1,
     INT32_MAX},
    {"group.min.session.timeout.ms", milliseconds, "6000",
     field<&BrokerConfig::group, &GroupConfig::min_session_timeout>, 0, INT32_MAX},
    {"initial.broker.registration.timeout.ms", milliseconds, "60000",
     field<&BrokerConfig::initial_broker_registration_timeout>, 1, INT32_MAX},
    {"inter.broker.listener.name", text, ""},
    {"kafka.metrics.polling.interval.secs", seconds, "10"},
    {"kafka.metrics.reporters", text, ""},
    {"leader.imbalance.check.interval.seconds", seconds, "300",
     field<&BrokerConfig::leader_imbalance_check_interval>, 1},
    {"leader.imbalance.per.broker.percentage", count, "10",
     field<&BrokerConfig::leader_imbalance_per_broker_percentage>, 0, 100},
    {"leader.replication.throttled.rate", count, "9223372036854775807",
     field<&BrokerConfig::leader_replication_throttled_rate>, 0},
    {"listener.security.protocol.map", text, ""},
    {"listeners", text, "PLAINTEXT://:9092"},
    {"log.cleaner.backoff.ms", milliseconds, "15000", field<&BrokerConfig::log_cleaner_backoff>, 1},
    {"log.cleaner.dedupe.buffer.size", bytes, "134217728"},
    {"log.cleaner.enable", boolean, "true", field<&BrokerConfig::log_cleaner_enable>},
    {"log.cleaner.io.buffer.load.factor", text, "0.9"},
    {"log.cleaner.io.buffer.size", bytes, "524288"},
    {"log.cleaner.io.max.bytes.per.second", text, "1.7976931348623157E308"},
    {"log.cleaner.threads", count, "1"},
    {"log.deletion.max.segments.per.run", count, "2147483647"},
    {"log.dir", text, "/tmp/kafka-logs"},
    {"log.dir.failure.timeout.ms", milliseconds, "30000",
     field<&BrokerConfig::log_dir_failure_timeout>, 1},
    {"log.dirs", text, "", read_log_dirs},
    {"log.flush.offset.checkpoint.interval.ms", milliseconds, "60000",
     field<&BrokerConfig::log_flush_offset_checkpoint_interval>, 1, INT32_MAX},
    {"log.flush.start.offset.checkpoint.interval.ms", milliseconds, "60000",
     field<&BrokerConfig::log_flush_start_offset_checkpoint_interval>, 1, INT32_MAX},
    {"log.initial.task.delay.ms", milliseconds, "30000",
     field<&BrokerConfig::log_initial_task_delay>, 0},
    {"log.retention.check.interval.ms", milliseconds, "300000",
     field<&BrokerConfig::log_retention_check_interval>, 1},
    {"max.connection.creation.rate", count, "2147483647"},
    {"max.connections", count, "2147483647"},
    {"max.connections.per.ip", count, "2147483647"},
    {"max.connections.per.ip.overrides", text, ""},
    {"max.incremental.fetch.session.cache.slots", count, "1000",
     field<&BrokerConfig::max_incremental_fetch_session_cache_slots>, 0, INT32_MAX},
    {"max.request.partition.size.limit", count, "2000"},
    {"metadata.log.dir", text, "", read_metadata_log_dir},
    {"metadata.log.max.record.bytes.between.snapshots", bytes, "20971520",
     field<&BrokerConfig::metadata_log_max_record_bytes_between_snapshots>, 1, INT64_MAX},
    {"metadata.log.max.snapshot.interval.ms", milliseconds, "3600000",
     field<&BrokerConfig::metadata_log_max_snapshot_interval>, 0, INT64_MAX},
    {"metadata.log.segment.bytes", bytes, "1073741824"},
    {"metadata.log.segment.ms", milliseconds, "604800000"},
    {"metadata.max.idle.interval.ms", milliseconds, "500",
     field<&BrokerConfig::metadata_max_idle_interval>, 0, INT32_MAX},
    {"metadata.max.retention.bytes", bytes, "104857600",
     field<&BrokerConfig::metadata_max_retention_bytes>},
    {"metadata.max.retention.ms", milliseconds, "604800000",
     field<&BrokerConfig::metadata_max_retention>},
    {"metric.reporters", text, "org.apache.kafka.common.metrics.JmxReporter"},
    {"metrics.num.samples", count, "2"},
    {"metrics.recording.level", choice, "INFO", known, INT64_MIN, INT64_MAX, "INFO|DEBUG|TRACE"},
    {"metrics.sample.window.ms", milliseconds, "30000"},
    {"node.id", count, ""},
    {"num.io.threads", count, "8", field<&BrokerConfig::num_io_threads>, 1, INT32_MAX},
    {"num.network.threads", count, "3"},
    {"num.partitions", count, "1", field<&BrokerConfig::num_partitions>, 1, INT32_MAX},
    {"num.recovery.threads.per.data.dir", count, "2"},
    {"num.replica.alter.log.dirs.threads", count, ""},
    {"num.replica.fetchers", count, "1"},
    {"offset.metadata.max.bytes", bytes, "4096",
     field<&BrokerConfig::group, &GroupConfig::offset_metadata_max_bytes>, 0, INT32_MAX},
    {"offsets.commit.timeout.ms", milliseconds, "5000",
     field<&BrokerConfig::group, &GroupConfig::offsets_commit_timeout>, 1, INT32_MAX},
    {"offsets.load.buffer.size", bytes, "5242880"},
    {"offsets.retention.check.interval.ms", milliseconds, "600000",
     field<&BrokerConfig::group, &GroupConfig::offsets_retention_check_interval>, 1},
    {"offsets.retention.minutes", minutes, "10080",
     field<&BrokerConfig::group, &GroupConfig::offsets_retention>, 1, INT32_MAX},
    {"offsets.topic.compression.codec", count, "0"},
    {"offsets.topic.num.partitions", count, "50",
     field<&BrokerConfig::group, &GroupConfig::offsets_topic_num_partitions>, 1, INT32_MAX},
    {"offsets.topic.replication.factor", count, "3",
     field<&BrokerConfig::group, &GroupConfig::offsets_topic_replication_factor>, 1, INT16_MAX},
    {"offsets.topic.segment.bytes", bytes, "104857600",
     field<&BrokerConfig::group, &GroupConfig::offsets_topic_segment_bytes>, 14, INT32_MAX},
    {"principal.builder.class", text,
     "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder"},
    {"process.roles", text, ""},
    {"producer.id.expiration.check.interval.ms", milliseconds, "600000",
     field<&BrokerConfig::producer_id_expiration_check_interval>, 1, INT32_MAX},
    {"producer.id.expiration.ms", milliseconds, "86400000",
     field<&BrokerConfig::producer_id_expiration>, 1, INT32_MAX},
    {"producer.purgatory.purge.interval.requests", count, "1000"},
    {"queued.max.request.bytes", bytes, "-1"},
    {"queued.max.requests", count, "500"},
    {"quota.window.num", count, "11", field<&BrokerConfig::quota_window_num>, 1, INT32_MAX},
    {"quota.window.size.seconds", seconds, "1", field<&BrokerConfig::quota_window_size>, 1,
     INT32_MAX},
    {"remote.log.manager.copier.thread.pool.size", count, "10"},
    {"remote.log.manager.task.interval.ms", milliseconds, "30000"},
    {"remote.log.storage.system.enable", boolean, "false"},
    {"replica.fetch.backoff.ms", milliseconds, "1000", field<&BrokerConfig::replica_fetch_backoff>,
     0, INT32_MAX},
    {"replica.fetch.max.bytes", bytes, "1048576", field<&BrokerConfig::replica_fetch_max_bytes>, 0,
     INT32_MAX},
    {"replica.fetch.min.bytes", bytes, "1", field<&BrokerConfig::replica_fetch_min_bytes>, 0,
     INT32_MAX},
    {"replica.fetch.response.max.bytes", bytes, "10485760",
     field<&BrokerConfig::replica_fetch_response_max_bytes>, 0, INT32_MAX},
    {"replica.fetch.wait.max.ms", milliseconds, "500", field<&BrokerConfig::replica_fetch_wait_max>,
     0, INT32_MAX},
    {"replica.high.watermark.checkpoint.interval.ms", milliseconds, "5000",
     field<&BrokerConfig::replica_high_watermark_checkpoint_interval>, 1},
    {"replica.lag.time.max.ms", milliseconds, "30000", field<&BrokerConfig::replica_lag_time_max>,
     1},
    {"replica.selector.class", text, "", read_replica_selector},
    {"replica.socket.receive.buffer.bytes", bytes, "65536"},
    {"replica.socket.timeout.ms", milliseconds, "30000",
     field<&BrokerConfig::replica_socket_timeout>, 1, INT32_MAX},
    {"replication.quota.window.num", count, "11",
     field<&BrokerConfig::replication_quota_window_num>, 1, INT32_MAX},
    {"replication.quota.window.size.seconds", seconds, "1",
     field<&BrokerConfig::replication_quota_window_size>, 1, INT32_MAX},
    {"request.timeout.ms", milliseconds, "30000"},
    {"sasl.", text, ""},
    {"security.inter.broker.protocol", text, "PLAINTEXT"},
    {"security.providers", text, ""},
    {"server.max.startup.time.ms", milliseconds, "9223372036854775807"},
    {"socket.connection.setup.timeout.max.ms", milliseconds, "30000"},
    {"socket.connection.setup.timeout.ms", milliseconds, "10000"},
    {"socket.listen.backlog.size", count, "50"},
    {"socket.receive.buffer.bytes", bytes, "102400"},
    {"socket.request.max.bytes", bytes, "104857600", field<&BrokerConfig::socket_request_max_bytes>,
     1, INT32_MAX},
    {"socket.send.buffer.bytes", bytes, "102400"},
    {"ssl.", text, ""},
    {"super.users", text, "", read_super_users},
    {"telemetry.max.bytes", bytes, "1048576"},
    {"transaction.abort.timed.out.transaction.cleanup.interval.ms", milliseconds, "10000",
     field<&BrokerConfig::transaction, &TransactionConfig::abort_timed_out_interval>, 1, INT32_MAX},
    {"transaction.max.timeout.ms", milliseconds, "900000",
     field<&BrokerConfig::transaction, &TransactionConfig::max_timeout>, 1, INT32_MAX},
    {"transaction.partition.verification.enable", boolean, "true",
     field<&BrokerConfig::transaction, &TransactionConfig::partition_verification_enable>},
    {"transaction.remove.expired.transaction.cleanup.interval.ms", milliseconds, "3600000",
     field<&BrokerConfig::transaction, &TransactionConfig::remove_expired_interval>, 1, INT32_MAX},
    {"transaction.state.log.load.buffer.size", bytes, "5242880"},
    {"transaction.state.log.min.isr", count, "2",
     field<&BrokerConfig::transaction, &TransactionConfig::state_log_min_isr>, 1, INT32_MAX},
    {"transaction.state.log.num.partitions", count, "50",
     field<&BrokerConfig::transaction, &TransactionConfig::state_log_num_partitions>, 1, INT32_MAX},
    {"transaction.state.log.replication.factor", count, "3",
     field<&BrokerConfig::transaction, &TransactionConfig::state_log_replication_factor>, 1,
     INT16_MAX},
    {"transaction.state.log.segment.bytes", bytes, "104857600",
     field<&BrokerConfig::transaction, &TransactionConfig::state_log_segment_bytes>, 1, INT32_MAX},
    {"transaction.two.phase.commit.enable", boolean, "false"},
    {"transactional.id.expiration.ms", milliseconds, "604800000",
     field<&BrokerConfig::transaction, &TransactionConfig::id_expiration>, 1, INT32_MAX},
    {"unclean.leader.election.interval.ms", milliseconds, "300000",
     field<&BrokerConfig::unclean_leader_election_interval>, 1},
    {"unstable.api.versions.enable", boolean, "false"},
    {"unstable.feature.versions.enable", boolean, "false"},
});
}  // namespace broker_table

constexpr std::size_t topic_names = [] {
    std::size_t count = 0;
    for (const TopicRow& row : topic_rows)
        for (const BrokerName& name : row.broker_names()) count += name.name.empty() ? 0 : 1;
    return count;
}();

constexpr std::array<ConfigRow<BrokerConfig>, topic_names> rows_of_topics = [] {
    std::array<ConfigRow<BrokerConfig>, topic_names> rows;
    std::size_t next = 0;
    for (const TopicRow& row : topic_rows) {
        const ConfigRow<TopicConfig>& setting = row.setting;
        for (const BrokerName& name : row.broker_names())
            if (!name.name.empty())
                rows[next++] = {.name = name.name,
                                .type = name.type.value_or(setting.type),
                                .default_text = name.default_text.value_or(setting.default_text),
                                .read = setting.read == nullptr ? nullptr : read_for_topics,
                                .min = setting.min,
                                .max = setting.max,
                                .choices = setting.choices,
                                .is_internal = setting.is_internal};
    }
    return rows;
}();

constexpr ConfigTable table{join(join(broker_table::rows, share_table::rows), rows_of_topics)};

}  // namespace

std::span<const ConfigKey> broker_config_keys() { return table.keys(); }

ConfigResult BrokerConfig::apply(std::string_view name, std::string_view text) {
    auto applied = table.apply(ConfigRole::broker, *this, name, text);
    if (applied) settings.insert_or_assign(std::string(name), std::string(text));
    return applied;
}

/// KafkaConfig.validateValues.
ConfigResult BrokerConfig::check() const {
    if (auto checked = topic.check(); !checked) return checked;
    if (topic.retention_time == Duration{})
        return std::unexpected(std::string{
            "log.retention.ms: expected at least 1, or -1 for unlimited retention, found 0"});
    const auto more_than = [&](std::string_view name, Duration bound, std::string_view prevents) {
        return std::unexpected(fmt::format(
            "replica.fetch.wait.max.ms: {} ms must not exceed the {} ms of {}, to prevent {}",
            replica_fetch_wait_max.ns / 1'000'000, bound.ns / 1'000'000, name, prevents));
    };
    if (replica_fetch_wait_max > replica_socket_timeout)
        return more_than("replica.socket.timeout.ms", replica_socket_timeout,
                         "unnecessary socket timeouts");
    if (replica_fetch_wait_max > replica_lag_time_max)
        return more_than("replica.lag.time.max.ms", replica_lag_time_max, "frequent ISR changes");
    return group.check();
}

/// GroupCoordinatorConfig.validate.
ConfigResult GroupConfig::check() const {
    struct Order {
        Duration less;
        std::string_view less_name;
        Duration more;
        std::string_view more_name;
    };
    constexpr std::string_view heartbeat = "heartbeat.interval.ms";
    constexpr std::string_view session = "session.timeout.ms";
    constexpr std::string_view min_heartbeat = "min.heartbeat.interval.ms";
    constexpr std::string_view max_heartbeat = "max.heartbeat.interval.ms";
    constexpr std::string_view min_session = "min.session.timeout.ms";
    constexpr std::string_view max_session = "max.session.timeout.ms";
    constexpr std::string_view assignment = "assignment.interval.ms";
    const Order orders[] = {
        {consumer_min_assignment_interval, "min.assignment.interval.ms",
         consumer_assignment_interval, assignment},
        {consumer_assignment_interval, assignment, consumer_max_assignment_interval,
         "max.assignment.interval.ms"},
        {consumer_min_heartbeat_interval, min_heartbeat, consumer_heartbeat_interval, heartbeat},
        {consumer_heartbeat_interval, heartbeat, consumer_max_heartbeat_interval, max_heartbeat},
        {consumer_min_session_timeout, min_session, consumer_session_timeout, session},
        {consumer_session_timeout, session, consumer_max_session_timeout, max_session},
    };
    for (const Order& order : orders)
        if (order.less > order.more)
            return std::unexpected(fmt::format(
                "group.consumer.{}: {} ms must not exceed the {} ms of group.consumer.{}",
                order.less_name, order.less.ns / 1'000'000, order.more.ns / 1'000'000,
                order.more_name));
    if (consumer_heartbeat_interval >= consumer_session_timeout)
        return std::unexpected(
            std::string{"group.consumer.heartbeat.interval.ms: must be lower "
                        "than group.consumer.session.timeout.ms"});
    return {};
}

std::string_view config_synonym(ConfigRole role, std::string_view name) {
    for (const TopicRow& row : topic_rows)
        for (const BrokerName& broker : row.broker_names()) {
            if (broker.name.empty()) continue;
            if (role == ConfigRole::topic && broker.name == name) return row.setting.name;
            if (role == ConfigRole::broker && row.setting.name == name) return broker.name;
        }
    return {};
}

}  // namespace brokerscope::core
