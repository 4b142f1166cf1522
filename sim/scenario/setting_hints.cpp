#include "sim/scenario/setting_hints.h"

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using core::ConfigRole;

struct Alias {
    std::string_view librdkafka;
    std::string_view java;
    std::string_view note = {};
};

/// An alias applies to the clients that have its Java name.
constexpr auto aliases = std::to_array<Alias>({
    {"auto.commit.enable", "enable.auto.commit"},
    {"batch.num.messages", "batch.size", " (in bytes)"},
    {"compression.codec", "compression.type"},
    {"compression.level", "compression.zstd.level", " (there is one for each codec)"},
    {"fetch.error.backoff.ms", "retry.backoff.ms"},
    {"fetch.message.max.bytes", "max.partition.fetch.bytes"},
    {"fetch.wait.max.ms", "fetch.max.wait.ms"},
    {"max.in.flight", "max.in.flight.requests.per.connection"},
    {"message.max.bytes", "max.request.size"},
    {"message.send.max.retries", "retries"},
    {"message.timeout.ms", "delivery.timeout.ms"},
    {"metadata.broker.list", "bootstrap.servers"},
    {"queue.buffering.max.kbytes", "buffer.memory", " (in bytes)"},
    {"queue.buffering.max.messages", "buffer.memory", " (in bytes)"},
    {"queue.buffering.max.ms", "linger.ms"},
    {"request.required.acks", "acks"},
    {"socket.timeout.ms", "request.timeout.ms"},
    {"topic.metadata.refresh.interval.ms", "metadata.max.age.ms"},
});

struct Remedy {
    std::string_view name;  ///< with a final dot: every name that starts with it
    std::string_view text;
};

constexpr std::string_view broker_id =
    "a broker's ID is the number in its name, as in \"brokers: [{id: broker-7}]\"";
constexpr std::string_view addresses = "brokers get their addresses automatically";
constexpr std::string_view controller = "the cluster always has one separate KRaft controller";
constexpr std::string_view plaintext = "all connections are PLAINTEXT";
constexpr std::string_view serializers = "keys and values are sent as \"send\" gives them";
constexpr std::string_view deserializers = "consumers read keys and values as bytes";
constexpr std::string_view transactions = "transactions are not supported";

constexpr auto remedies = std::to_array<Remedy>({
    {"advertised.listeners", addresses},
    {"broker.id", broker_id},
    {"broker.rack", "set the broker's \"rack\", as in \"brokers: [{id: broker-1, rack: a}]\""},
    {"client.id", "a client's ID is its name under \"clients\""},
    {"controller.listener.names", addresses},
    {"controller.quorum.bootstrap.servers", controller},
    {"controller.quorum.voters", controller},
    {"inter.broker.listener.name", addresses},
    {"key.deserializer", deserializers},
    {"key.serializer", serializers},
    {"listener.security.protocol.map", plaintext},
    {"listeners", addresses},
    {"log.dir", "use \"log.dirs\" instead"},
    {"node.id", broker_id},
    {"process.roles", controller},
    {"sasl.", plaintext},
    {"security.", plaintext},
    {"ssl.", plaintext},
    {"transaction.", transactions},
    {"transactional.", transactions},
    {"value.deserializer", deserializers},
    {"value.serializer", serializers},
});

bool has(ConfigRole role, std::string_view name) {
    return core::find_config(role, name) != nullptr;
}

/// The setting in milliseconds for a name with another time unit, such as `retention.hours`.
std::string in_milliseconds(ConfigRole role, std::string_view name) {
    for (const std::string_view unit : {".seconds", ".minutes", ".hours", ".days"}) {
        if (!name.ends_with(unit)) continue;
        const std::string_view stem = name.substr(0, name.size() - unit.size());
        for (const std::string_view prefix : {"", "log."})
            if (auto known = fmt::format("{}{}.ms", prefix, stem); has(role, known)) return known;
    }
    return {};
}

std::string suggestion(ConfigRole role, std::string_view name) {
    const bool is_client = role == ConfigRole::producer || role == ConfigRole::consumer;
    const auto alias = std::ranges::find(aliases, name, &Alias::librdkafka);
    if (is_client && alias != aliases.end() && has(role, alias->java))
        return fmt::format(": that is a librdkafka name; write \"{}\"{}", alias->java, alias->note);
    for (const ConfigRole other :
         {ConfigRole::producer, ConfigRole::consumer, ConfigRole::topic, ConfigRole::broker}) {
        if (!has(other, name)) continue;
        const std::string_view own = core::config_synonym(role, name);
        if (own.empty()) return fmt::format(": it is a {} setting", core::to_string(other));
        return fmt::format(": it is a {} setting; the {} setting is \"{}\"", core::to_string(other),
                           core::to_string(role), own);
    }
    if (const std::string known = in_milliseconds(role, name); !known.empty())
        return fmt::format(": write \"{}\", which also accepts a duration such as 12h", known);
    return did_you_mean(name, setting_names(role));
}

}  // namespace

std::string unknown_setting(ConfigRole role, std::string_view name) {
    const std::string hint = suggestion(role, name);
    return fmt::format("unknown {} setting \"{}\"{}", core::to_string(role), name,
                       hint.empty() ? "; remove it" : hint);
}

std::string unmodeled_setting(std::string_view name) {
    const auto remedy = std::ranges::find_if(remedies, [&](const Remedy& one) {
        return one.name.ends_with('.') ? name.starts_with(one.name) : name == one.name;
    });
    if (remedy == remedies.end()) return fmt::format("{} is not modeled yet; remove it", name);
    return fmt::format("{} is not modeled yet; remove it ({})", name, remedy->text);
}

}  // namespace brokerscope::sim::scenario
