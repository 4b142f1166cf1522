// The names come from the ConfigDefs of Kafka 4.1.2 (KafkaConfig, LogConfig, ProducerConfig,
// ConsumerConfig), and of 4.4.0 for later settings. A setting that has a row in core/config but is
// not modeled has no bearing on delivery, unless it is listed in `gaps`.

#include "sim/scenario/settings/setting_catalog.h"

#include "core/config/broker_config.h"
#include "core/config/share_config.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/librdkafka_settings.h"
#include "sim/scenario/settings/setting_hints.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>

namespace brokerscope::sim::scenario {
namespace {

using core::ConfigRole;

enum class GapOwner : std::uint8_t {
    broker,
    topic,
    producer,
    consumer,
    librdkafka,
    librdkafka_producer,
    librdkafka_consumer,
};

/// A setting that can affect delivery and is not modeled.
struct SettingGap {
    GapOwner owner;
    std::string_view name;
    /// The values that behave as the simulation does, separated by `|`. `>=N` is any larger limit.
    std::string_view harmless;
    std::string_view remedy;
};

constexpr std::string_view no_limit = ">=1000";
constexpr std::string_view no_connection_limit = "brokers accept any number of connections";
constexpr std::string_view no_tiers = "there is no tiered storage; logs keep all records on disk";
constexpr std::string_view no_preallocation = "segment files grow as they are written";
constexpr std::string_view split_timestamp_limit =
    "Kafka 4 has the settings ending in timestamp.before.max.ms and timestamp.after.max.ms instead";
constexpr std::string_view no_size_limit = ">=134217728";
constexpr std::string_view limit_of_128_mib = "a batch can always decompress to 128 MiB";
constexpr std::string_view max_long = "9223372036854775807";

constexpr auto gaps = std::to_array<SettingGap>({
    {GapOwner::broker, "broker.rack", "",
     "set the broker's \"rack\", as in \"brokers: [{id: broker-1, rack: a}]\""},
    {GapOwner::broker, "client.quota.callback.class", "", "set a client's \"quota\" instead"},
    {GapOwner::broker, "cordoned.log.dirs", "", "every log directory accepts new partitions"},
    {GapOwner::broker, "delete.topic.enable", "true", "a \"delete-topic\" fault always succeeds"},
    {GapOwner::broker, "group.coordinator.rebalance.protocols",
     "classic,consumer|classic,consumer,share|classic,consumer,streams",
     "each consumer's group.protocol selects the protocol"},
    {GapOwner::broker, "log.deletion.max.segments.per.run", no_limit,
     "retention deletes all expired segments in one run"},
    {GapOwner::broker, "log.dir", "", "use \"log.dirs\" for several directories"},
    {GapOwner::broker, "log.message.timestamp.difference.max.ms", max_long, split_timestamp_limit},
    {GapOwner::broker, "log.preallocate", "false", no_preallocation},
    {GapOwner::broker, "max.connection.creation.rate", no_limit, no_connection_limit},
    {GapOwner::broker, "max.connections", no_limit, no_connection_limit},
    {GapOwner::broker, "max.connections.per.ip", no_limit, no_connection_limit},
    {GapOwner::broker, "max.connections.per.ip.overrides", "", no_connection_limit},
    {GapOwner::broker, "max.decompressed.message.bytes", no_size_limit, limit_of_128_mib},
    {GapOwner::broker, "offsets.commit.required.acks", "-1",
     "since Kafka 4, a commit always waits for all in-sync replicas"},
    {GapOwner::broker, "remote.log.storage.system.enable", "false", no_tiers},
    {GapOwner::topic, "internal.segment.bytes", "", "use \"segment.bytes\" instead"},
    {GapOwner::topic, "max.decompressed.message.bytes", no_size_limit, limit_of_128_mib},
    {GapOwner::topic, "message.timestamp.difference.max.ms", max_long, split_timestamp_limit},
    {GapOwner::topic, "preallocate", "false", no_preallocation},
    {GapOwner::topic, "remote.storage.enable", "false", no_tiers},
    {GapOwner::producer, "partitioner.rack.aware", "false", "simulated producers have no rack"},
    {GapOwner::consumer, "internal.leave.group.on.close", "true",
     "with a group.instance.id, a consumer also stays in its group when it closes"},
    {GapOwner::librdkafka, "api.version.request", "true",
     "\"versions\" limits the API versions of a scenario's clients"},
    {GapOwner::librdkafka, "receive.message.max.bytes", ">=100000000",
     "clients accept responses of any size"},
    {GapOwner::librdkafka, "topic.blacklist", "", "clients use the topics that the scenario names"},
    {GapOwner::librdkafka_producer, "allow.auto.create.topics", "true",
     "set the brokers' auto.create.topics.enable instead"},
    {GapOwner::librdkafka_producer, "enable.gapless.guarantee", "false",
     "\"on.failure: stop\" stops the application at the first failed send"},
    {GapOwner::librdkafka_producer, "queue.buffering.max.messages", "0|>=100000",
     "queue.buffering.max.kbytes limits the queue by size"},
    {GapOwner::librdkafka_producer, "queuing.strategy", "fifo", "records are sent in order"},
    {GapOwner::librdkafka_consumer, "auto.commit.enable", "true",
     "only the legacy consumer reads it; \"enable.auto.commit\" turns auto-commit off"},
    {GapOwner::librdkafka_consumer, "group.protocol.type", "consumer",
     "librdkafka supports only \"consumer\""},
    {GapOwner::librdkafka_consumer, "offset.store.method", "broker",
     "\"commit: with-output\" stores offsets outside Kafka"},
});

// Names without a row in core/config: features that a scenario cannot use, settings that Kafka 4
// removed, and settings of common plugins. A name with a final dot is a prefix.
constexpr auto idle_broker_names = std::to_array<std::string_view>({
    "add.partitions.to.txn.",
    "advertised.host.name",
    "advertised.port",
    "auto.include.jmx.reporter",
    "broker.id.generation.enable",
    "config.providers.",
    "confluent.license",
    "confluent.license.",
    "confluent.metrics.",
    "confluent.support.",
    "confluent.telemetry.",
    "control.plane.listener.name",
    "controlled.shutdown.max.retries",
    "controlled.shutdown.retry.backoff.ms",
    "controller.quorum.fetch.max.bytes",
    "controller.quorum.fetch.snapshot.max.bytes",
    "cruise.control.",
    "errors.deadletterqueue.",
    "follower.fetch.last.tiered.offset.enable",
    "group.coordinator.background.threads",
    "group.coordinator.cached.buffer.max.bytes",
    "group.share.",
    "group.streams.",
    "host.name",
    "inter.broker.protocol.version",
    "internal.metadata.",
    "kafka.csv.metrics.",
    "listener.name.",
    "log.message.downconversion.enable",
    "log.message.format.version",
    "metrics.jmx.",
    "password.encoder.",
    "port",
    "remote.fetch.",
    "remote.list.",
    "remote.log.index.",
    "remote.log.manager.",
    "remote.log.metadata.",
    "remote.log.reader.",
    "remote.log.storage.manager.",
    "reserved.broker.max.id",
    "rlmm.config.",
    "rsm.config.",
    "share.coordinator.",
    "share.fetch.",
    "zookeeper.",
});
constexpr auto idle_topic_names = std::to_array<std::string_view>({
    "errors.deadletterqueue.",
    "message.downconversion.enable",
    "message.format.version",
});
constexpr auto idle_client_names = std::to_array<std::string_view>({
    "auto.include.jmx.reporter",
    "auto.register.schemas",
    "basic.auth.",
    "bearer.auth.",
    "bootstrap.resolve.timeout.ms",
    "client.rack",
    "config.providers.",
    "confluent.monitoring.",
    "deserializer.encoding",
    "internal.throw.on.fetch.stable.offset.unsupported",
    "key.deserializer.",
    "key.serializer.",
    "key.subject.name.strategy",
    "metadata.cluster.check.enable",
    "metrics.jmx.",
    "schema.registry.",
    "serializer.encoding",
    "specific.avro.reader",
    "specific.protobuf.",
    "spring.deserializer.",
    "spring.json.",
    "use.latest.version",
    "value.deserializer.",
    "value.serializer.",
    "value.subject.name.strategy",
    "zookeeper.",
});

bool is_client_role(ConfigRole role) {
    return role == ConfigRole::producer || role == ConfigRole::consumer;
}

bool has_gap(ConfigRole role, bool librdkafka, GapOwner owner) {
    switch (owner) {
        case GapOwner::broker: return role == ConfigRole::broker;
        case GapOwner::topic: return role == ConfigRole::topic;
        case GapOwner::producer: return role == ConfigRole::producer;
        case GapOwner::consumer: return role == ConfigRole::consumer;
        case GapOwner::librdkafka: return librdkafka;
        case GapOwner::librdkafka_producer: return librdkafka && role == ConfigRole::producer;
        case GapOwner::librdkafka_consumer: return librdkafka && role == ConfigRole::consumer;
    }
    return false;
}

std::span<const std::string_view> idle_names(ConfigRole role) {
    if (role == ConfigRole::broker) return idle_broker_names;
    if (role == ConfigRole::topic) return idle_topic_names;
    return idle_client_names;
}

bool is_listed(std::span<const std::string_view> names, std::string_view name) {
    return std::ranges::any_of(names, [&](std::string_view one) {
        return one.ends_with('.') ? name.starts_with(one) : name == one;
    });
}

bool is_harmless(const SettingGap& gap, std::string_view value) {
    if (value.empty()) return true;
    if (gap.name == "log.dir") return !value.contains(',');
    for (const auto part : gap.harmless | std::views::split('|')) {
        const std::string_view harmless(part.begin(), part.end());
        const auto truth = parse_boolean(value);
        if (value == harmless || (truth && truth == parse_boolean(harmless))) return true;
        if (harmless.starts_with(">=") && parse_integer(value) >= parse_integer(harmless.substr(2)))
            return true;
    }
    return false;
}

/// The simulated brokers are `broker-1` and so on. Other hosts belong to a real cluster.
bool names_simulated_broker(std::string_view servers) {
    for (const auto part : servers | std::views::split(',')) {
        std::string_view host(part.begin(), part.end());
        while (host.starts_with(' ')) host.remove_prefix(1);
        host = host.substr(0, host.find(':'));
        if (host.starts_with("broker-") && !host.contains('.')) return true;
    }
    return servers.empty();
}

/// A pasted `name=value` line must not pass as a member of a family such as `ssl.`.
bool is_well_formed(std::string_view name) {
    return std::ranges::all_of(name, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '.' || c == '_' || c == '-';
    });
}

/// Real configuration files name other authorizers, or have placeholders for the principals.
bool is_for_other_authorizer(std::string_view name, std::string_view value) {
    return (name == "authorizer.class.name" || name == "super.users" ||
            name == "allow.everyone.if.no.acl.found") &&
           !value.empty() && !core::BrokerConfig{}.apply(name, value);
}

/// `classify_setting` without the message for an unknown name, which is slow to find.
SettingClass look_up_setting(ConfigRole role, bool librdkafka, std::string_view name,
                             std::string_view value) {
    using Kind = SettingClass::Kind;
    if (!is_well_formed(name)) return {};
    const LibrdkafkaAlias* alias = librdkafka ? find_librdkafka_alias(role, name) : nullptr;
    const std::string_view java = alias == nullptr ? name : alias->java;
    const core::ConfigKey* key = core::find_config(role, java);
    if (java == "bootstrap.servers" && key != nullptr && !names_simulated_broker(value))
        return {.kind = Kind::no_bearing, .name = std::string(java)};
    if (key != nullptr && is_for_other_authorizer(name, value)) return {.kind = Kind::no_bearing};
    if ((key != nullptr && key->modelled) ||
        (librdkafka && role == ConfigRole::consumer && name == auto_offset_store))
        return {.kind = Kind::modeled, .name = std::string(java)};
    for (const SettingGap& gap : gaps) {
        if (gap.name != name || !has_gap(role, librdkafka, gap.owner)) continue;
        if (is_harmless(gap, value)) return {.kind = Kind::no_bearing};
        return {.kind = Kind::not_modeled,
                .message = fmt::format("{} is not modeled yet; remove it ({})", name, gap.remedy)};
    }
    if (key != nullptr || is_listed(idle_names(role), name) ||
        (librdkafka && is_listed(librdkafka_names_without_bearing(), name)))
        return {.kind = Kind::no_bearing};
    return {};
}

bool knows_setting(ConfigRole role, bool librdkafka, std::string_view name) {
    return look_up_setting(role, librdkafka, name, "").kind != SettingClass::Kind::unknown;
}

}  // namespace

SettingClass classify_setting(ConfigRole role, std::string_view profile, std::string_view name,
                              std::string_view value) {
    SettingClass found =
        look_up_setting(role, is_client_role(role) && is_librdkafka(profile), name, value);
    if (found.kind == SettingClass::Kind::unknown)
        found.message =
            std::ranges::count(core::share_group_keys(core::release_lines.back()), name,
                               &core::ConfigKey::name) > 0
                ? fmt::format("{} is a setting of a share group; move it to cluster.groups.GROUP",
                              name)
                : unknown_setting(role, profile, name);
    return found;
}

std::vector<std::string_view> setting_spellings(ConfigRole role, std::string_view profile,
                                                std::string_view name) {
    const bool librdkafka = is_client_role(role) && is_librdkafka(profile);
    if (librdkafka && role == ConfigRole::consumer && name == auto_offset_store)
        return {auto_offset_store};
    const core::ConfigKey* key = core::find_config(role, name);
    if (key == nullptr || !key->modelled) return {};
    std::vector<std::string_view> names;
    for (const LibrdkafkaAlias& alias : librdkafka_aliases())
        if (librdkafka && alias.java == name) names.push_back(alias.name);
    names.push_back(key->name);
    return names;
}

bool is_librdkafka_only(std::string_view name) {
    const auto is_known = [&](bool librdkafka) {
        return knows_setting(ConfigRole::producer, librdkafka, name) ||
               knows_setting(ConfigRole::consumer, librdkafka, name);
    };
    // core/config has a row for "partitioner", but the Java producer does not.
    return name == "partitioner" || (is_known(true) && !is_known(false));
}

bool is_known_setting(ConfigRole role, std::string_view name) {
    return knows_setting(role, is_client_role(role), name);
}

std::vector<std::string_view> known_setting_names(ConfigRole role, std::string_view profile) {
    const bool librdkafka = is_client_role(role) && is_librdkafka(profile);
    std::vector<std::string_view> names(idle_names(role).begin(), idle_names(role).end());
    for (const core::ConfigKey& key : core::config_table(role)) names.push_back(key.name);
    for (const SettingGap& gap : gaps)
        if (has_gap(role, librdkafka, gap.owner)) names.push_back(gap.name);
    if (librdkafka) {
        for (const LibrdkafkaAlias& alias : librdkafka_aliases())
            if (find_librdkafka_alias(role, alias.name) != nullptr) names.push_back(alias.name);
        for (const std::string_view name : librdkafka_names_without_bearing())
            names.push_back(name);
        if (role == ConfigRole::consumer) names.push_back(auto_offset_store);
    }
    std::ranges::sort(names);
    names.erase(std::ranges::unique(names).begin(), names.end());
    return names;
}

}  // namespace brokerscope::sim::scenario
