#include "sim/scenario/read/upgrade.h"

#include "core/config/config_table.h"
#include "core/config/share_config.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/role_settings.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <utility>

namespace brokerscope::sim::scenario {

namespace {

/// The keys that each release added to the output, separated by spaces. These lists are final.
// clang-format off
constexpr auto keys_added = std::to_array<std::string_view>({
    // Before 0.1.0
    "auto.create.topics.enable auto.leader.rebalance.enable broker.heartbeat.interval.ms "
    "broker.session.timeout.ms controlled.shutdown.enable controller.quorum.fetch.timeout.ms "
    "controller.quorum.request.timeout.ms controller.quorum.retry.backoff.ms "
    "default.replication.factor fetch.max.bytes group.consumer.assignors "
    "group.consumer.heartbeat.interval.ms group.consumer.max.heartbeat.interval.ms "
    "group.consumer.max.session.timeout.ms group.consumer.max.size "
    "group.consumer.min.heartbeat.interval.ms group.consumer.min.session.timeout.ms "
    "group.consumer.session.timeout.ms group.initial.rebalance.delay.ms "
    "group.max.session.timeout.ms group.max.size group.min.session.timeout.ms "
    "initial.broker.registration.timeout.ms leader.imbalance.check.interval.seconds "
    "leader.imbalance.per.broker.percentage log.flush.interval.messages log.index.interval.bytes "
    "log.index.size.max.bytes log.segment.bytes message.max.bytes metadata.max.idle.interval.ms "
    "min.insync.replicas num.io.threads num.partitions offset.metadata.max.bytes "
    "offsets.commit.timeout.ms offsets.retention.check.interval.ms offsets.retention.minutes "
    "offsets.topic.num.partitions offsets.topic.replication.factor offsets.topic.segment.bytes "
    "producer.id.expiration.check.interval.ms producer.id.expiration.ms replica.fetch.backoff.ms "
    "replica.fetch.max.bytes replica.fetch.min.bytes replica.fetch.response.max.bytes "
    "replica.fetch.wait.max.ms replica.high.watermark.checkpoint.interval.ms "
    "replica.lag.time.max.ms replica.socket.timeout.ms socket.request.max.bytes "
    "unclean.leader.election.enable ",
    // 0.1.0
    "compression.gzip.level compression.lz4.level compression.type compression.zstd.level "
    "log.cleaner.backoff.ms log.cleaner.delete.retention.ms log.cleaner.enable "
    "log.cleaner.max.compaction.lag.ms log.cleaner.min.cleanable.ratio "
    "log.cleaner.min.compaction.lag.ms log.cleanup.policy log.dir.failure.timeout.ms "
    "log.flush.offset.checkpoint.interval.ms log.flush.scheduler.interval.ms "
    "log.flush.start.offset.checkpoint.interval.ms log.initial.task.delay.ms "
    "log.message.timestamp.after.max.ms log.message.timestamp.before.max.ms "
    "log.message.timestamp.type log.retention.bytes log.retention.check.interval.ms "
    "log.retention.hours log.roll.hours log.roll.jitter.hours log.segment.delete.delay.ms "
    "max.incremental.fetch.session.cache.slots quota.window.num quota.window.size.seconds "
    "unclean.leader.election.interval.ms ",
    // 0.2.0
    "add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms "
    "controller.quorum.election.backoff.max.ms controller.quorum.election.timeout.ms "
    "follower.replication.throttled.rate group.consumer.migration.policy "
    "leader.replication.throttled.rate metadata.log.max.record.bytes.between.snapshots "
    "metadata.log.max.snapshot.interval.ms metadata.max.retention.bytes metadata.max.retention.ms "
    "replication.quota.window.num replication.quota.window.size.seconds "
    "transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.max.timeout.ms "
    "transaction.partition.verification.enable "
    "transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.min.isr "
    "transaction.state.log.num.partitions transaction.state.log.replication.factor "
    "transaction.state.log.segment.bytes transactional.id.expiration.ms ",
    // 0.3.0
    "allow.everyone.if.no.acl.found ",
});
// clang-format on

/// The map under `key`, which is added if it is missing.
Node& map_in(Node& parent, std::string_view key) {
    if (Node* found = parent.find(key); found != nullptr && found->kind == Node::Kind::map)
        return *found;
    return parent.put(key, parent.place, {.kind = Node::Kind::map, .place = parent.place});
}

void set(Node& map, std::string_view key, std::string value) {
    map.put(key, map.place,
            {.kind = Node::Kind::scalar, .place = map.place, .scalar = std::move(value)});
}

void set_unless_written(Node& map, std::string_view key, std::string_view value) {
    if (map.find(key) == nullptr) set(map, key, std::string(value));
}

/// In 0.1.0, a topic ignored num.partitions and default.replication.factor.
void state_size(Node& topic) {
    if (topic.kind == Node::Kind::null) topic.kind = Node::Kind::map;
    if (topic.kind != Node::Kind::map || topic.find("replicas") != nullptr) return;
    set_unless_written(topic, "partitions", "1");
    set_unless_written(topic, "replication.factor", "1");
}

/// `known` has the topics so far. One that is created again takes no settings.
void state_sizes_in_action(Node& action, std::set<std::string>& known) {
    if (Node* const topic = action.find("create-topic"); topic != nullptr)
        if (const Node* name = topic->find("topic"); name && known.insert(name->scalar).second)
            state_size(*topic);
    if (Node* const choices = action.find("one.of"))
        for (Node& choice : choices->items) state_sizes_in_action(choice, known);
}

void state_topic_sizes(Node& document) {
    std::set<std::string> known;
    for (Entry& topic : map_in(map_in(document, "cluster"), "topics").entries) {
        state_size(topic.value);
        known.insert(topic.key);
    }
    if (Node* const faults = document.find("faults"))
        for (Node& fault : faults->items)
            if (Node* const action = fault.find("do")) state_sizes_in_action(*action, known);
}

/// In 0.1.0, the librdkafka profiles had these defaults of the Java client.
void state_client_defaults(Node& document, const ShapedValue& view, const Cluster& cluster) {
    Diagnostics ignored({""});
    for (const Client& client : read_clients(view["clients"], view["faults"], cluster, ignored)) {
        if (!client.profile.starts_with("librdkafka")) continue;
        Node& written = map_in(map_in(document, "clients"), client.family);
        if (client.producer || (client.consumer && !client.consumer->output.empty())) {
            Node& producer = map_in(written, "producer");
            set_unless_written(producer, "batch.size", "1000000");
            set_unless_written(producer, "buffer.memory", "33554432");
            set_unless_written(producer, "max.request.size", "1048576");
            set_unless_written(producer, "partitioner", "murmur2_random");
        }
        if (!client.consumer) continue;
        const Settings& consumer = client.consumer->config;
        for (const char* name : {"allow.auto.create.topics", "check.crcs", "isolation.level",
                                 "partition.assignment.strategy"})
            if (consumer.contains(name))
                set_unless_written(
                    map_in(written, "consumer"), name,
                    core::find_config(core::ConfigRole::consumer, name)->default_text);
    }
}

/// Up to 0.2.0, an internal topic got at most one replica on each broker, whatever was asked for.
void lower_internal_factors(Node* config, std::int64_t brokers) {
    if (config == nullptr) return;
    for (const std::string_view name : internal_replication_factors)
        if (const Node* factor = config->find(name);
            factor != nullptr && parse_integer(factor->scalar).value_or(0) > brokers)
            set(*config, name, std::to_string(brokers));
}

void state_server_settings(Node& written, const Cluster& cluster) {
    const auto brokers = static_cast<std::int64_t>(cluster.initial_brokers());
    lower_internal_factors(written.find("config"), brokers);
    Node* const list = written.find("brokers");
    if (list == nullptr || list->items.size() != cluster.brokers.size()) return;
    for (std::size_t i = 0; i < list->items.size(); ++i) {
        Node* const own = list->items[i].find("config");
        lower_internal_factors(own, brokers);
        // A controller did not read the `config` of the broker that it was combined with.
        if (own != nullptr &&
            std::ranges::count(cluster.controllers, cluster.brokers[i].id, &Controller::broker) > 0)
            std::erase_if(own->entries, [&](const Entry& setting) {
                return role_reading(setting.key, cluster.fixes) == ReadBy::controllers;
            });
    }
}

void remove_shown_factors(Node& config) {
    std::erase_if(config.entries, [](const Entry& setting) {
        return setting.value.scalar == "3" &&
               std::ranges::count(internal_replication_factors, setting.key) > 0;
    });
}

/// Up to 0.4.0, each client had its own database, whatever its name.
void separate_databases(Node& clients) {
    std::vector<Node*> sinks;
    std::set<std::string> written;
    for (Entry& client : clients.entries) {
        Node* const process = client.value.find("process");
        Node* const sink = process == nullptr ? nullptr : process->find("sink");
        if (sink == nullptr || sink->find("sqlite") == nullptr) continue;
        sinks.push_back(sink);
        written.insert(sink->find("sqlite")->scalar);
    }
    std::set<std::string> used;
    for (Node* const sink : sinks) {
        std::string& name = sink->find("sqlite")->scalar;
        if (used.insert(name).second) continue;
        int number = 2;
        while (!written.insert(name + "-" + std::to_string(number)).second) ++number;
        name += "-" + std::to_string(number);
    }
}

bool names_a_message(const Node& action) {
    return std::ranges::any_of(
        action.entries, [](const Entry& one) { return one.value.find("message") != nullptr; });
}

}  // namespace

void upgrade_faults(Node& faults, Diagnostics& diagnostics) {
    // Each complete ApiVersions exchange that led to an event delays it by 393 ns. In the library,
    // that adds up to 1.2 µs at most, while a message takes 500 µs.
    constexpr core::Duration delay_since = core::microseconds(3);
    for (Node& fault : faults.items) {
        const Node* const at = fault.find("at");
        const Node* const action = fault.find("do");
        const auto time = at != nullptr ? parse_instant(at->scalar) : std::nullopt;
        if (!time || action == nullptr || fault.find("step") == nullptr) continue;
        // An action on a message waits for it, but must not come after its arrival.
        if (!names_a_message(*action))
            set(fault, "at", to_string(*time + delay_since - core::Instant{0}));
        diagnostics.remark(fault.place,
                           "an earlier release saved this action, and its runs had slightly "
                           "different timing. If the action must follow a certain event, replace "
                           "`at` and `step` with `after`; otherwise delete `step`");
    }
}

void upgrade_scenario(Node& document, std::int64_t release, Diagnostics& diagnostics) {
    if (document.kind != Node::Kind::map) return;
    if (Node* const faults = document.find("faults")) upgrade_faults(*faults, diagnostics);
    const ShapedValue view(&document, scenario_shape, document.place);
    if (view["behavior.level"].in_file()) release = view["behavior.level"].integer();
    if (Node* const cluster = document.find("cluster");
        cluster != nullptr && brokers_at_boot(view["cluster"]["brokers"]) < 3 &&
        is_output_of_an_earlier_show(
            read_settings(view["cluster"]["config"], core::ConfigRole::broker)))
        remove_shown_factors(map_in(*cluster, "config"));
    if (Node* const clients = document.find("clients");
        clients != nullptr && release > 0 && release <= 4)
        separate_databases(*clients);
    if (release != 1 && release != 2) return;
    // Whatever is still wrong afterward is reported when the upgraded document is read.
    Diagnostics ignored({""});
    const Cluster cluster = read_cluster(view["cluster"], ignored);
    state_server_settings(map_in(document, "cluster"), cluster);
    if (release != 1) return;
    state_topic_sizes(document);
    state_client_defaults(document, view, cluster);
}

bool is_output_of_an_earlier_show(const Settings& config) {
    // A key without a default was printed only if the scenario had it, and those of share groups
    // only if it had such a group.
    std::set<std::string_view> keys;
    for (const std::string& name : config | std::views::keys)
        if (const core::ConfigKey* key = core::find_config(core::ConfigRole::broker, name);
            key != nullptr && !key->default_text.empty() && !core::is_share_setting(name))
            keys.insert(name);
    std::set<std::string_view> printed;
    return std::ranges::any_of(keys_added, [&](std::string_view added) {
        for (const auto key : std::views::split(added, ' '))
            if (!key.empty()) printed.emplace(key.begin(), key.end());
        return keys == printed;
    });
}

}  // namespace brokerscope::sim::scenario
