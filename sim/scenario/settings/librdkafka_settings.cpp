#include "sim/scenario/settings/librdkafka_settings.h"

#include "sim/scenario/config_files/text.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

constexpr auto librdkafka_alias_rows = std::to_array<LibrdkafkaAlias>({
    {"compression.codec", "compression.type"},
    {"fetch.message.max.bytes", "max.partition.fetch.bytes", 1, 1'000'000'000},
    {"fetch.wait.max.ms", "fetch.max.wait.ms", 0, 300'000},
    {"max.in.flight", "max.in.flight.requests.per.connection", 1, 1'000'000},
    {"message.max.bytes", "max.request.size", 1'000, 1'000'000'000},
    {"message.send.max.retries", "retries", 0, INT32_MAX},
    {"message.timeout.ms", "delivery.timeout.ms", 0, INT32_MAX},
    {"metadata.broker.list", "bootstrap.servers"},
    {"queue.buffering.max.kbytes", "buffer.memory", 1, INT32_MAX},
    {"queue.buffering.max.ms", "linger.ms", 0, 900'000},
    {"request.required.acks", "acks"},
    {"socket.timeout.ms", "request.timeout.ms", 10, 300'000, true},
    {"topic.metadata.refresh.interval.ms", "metadata.max.age.ms", -1, 3'600'000, true},
});

// Some of these are modeled for one kind of client, and have no bearing for the other. The last
// ones belong to the language bindings.
constexpr auto librdkafka_idle_names = std::to_array<std::string_view>({
    "api.version.fallback.ms",
    "api.version.request.timeout.ms",
    "batch.num.messages",
    "broker.address.family",
    "broker.address.ttl",
    "broker.version.fallback",
    "builtin.features",
    "client.rack",
    "client.software.",
    "compression.level",
    "consume.callback.max.messages",
    "coordinator.query.interval.ms",
    "debug",
    "delivery.report.only.error",
    "enable.partition.eof",
    "enable.random.seed",
    "enable.sasl.oauthbearer.unsecure.jwt",
    "enable.ssl.certificate.verification",
    "enabled_events",
    "fetch.error.backoff.ms",
    "fetch.queue.backoff.ms",
    "internal.termination.signal",
    "log.connection.close",
    "log.queue",
    "log.thread.name",
    "log_level",
    "max.in.flight",
    "max.in.flight.requests.per.connection",
    "message.copy.max.bytes",
    "message.max.bytes",
    "offset.store.path",
    "offset.store.sync.interval.ms",
    "plugin.library.paths",
    "produce.offset.report",
    "queue.buffering.backpressure.threshold",
    "queued.max.messages.kbytes",
    "queued.min.messages",
    "reconnect.backoff.jitter.ms",
    "socket.blocking.max.ms",
    "socket.keepalive.enable",
    "socket.max.fails",
    "socket.nagle.disable",
    "socket.receive.buffer.bytes",
    "socket.send.buffer.bytes",
    "statistics.interval.ms",
    "sticky.partitioning.linger.ms",
    "topic.metadata.propagation.max.ms",
    "topic.metadata.refresh.fast.cnt",
    "topic.metadata.refresh.fast.interval.ms",
    "topic.metadata.refresh.sparse",
    "dotnet.",
    "dr_cb",
    "dr_msg_cb",
    "event_cb",
    "go.",
});

struct ValueAlias {
    std::string_view name;  ///< the Java setting
    std::string_view librdkafka;
    std::string_view java;
};

/// The longest time that the settings below accept, about 25 days, stands for "never".
constexpr std::string_view never_ms = "2147483647";

constexpr auto value_aliases = std::to_array<ValueAlias>({
    {"auto.commit.interval.ms", "0", never_ms},
    {"auto.offset.reset", "beginning", "earliest"},
    {"auto.offset.reset", "end", "latest"},
    {"auto.offset.reset", "error", "none"},
    {"auto.offset.reset", "largest", "latest"},
    {"auto.offset.reset", "smallest", "earliest"},
    {"compression.type", "inherit", "none"},
    {"delivery.timeout.ms", "0", never_ms},
    {"metadata.max.age.ms", "-1", never_ms},
});

/// linger.ms may have a fraction in librdkafka.
std::string rounded_milliseconds(std::string_view text) {
    const std::size_t point = text.find('.');
    if (point == std::string_view::npos || point + 1 == text.size() ||
        text.find_first_not_of("0123456789", point + 1) != std::string_view::npos)
        return std::string(text);
    const auto whole = parse_integer(text.substr(0, point));
    if (!whole || *whole < 0 || *whole > INT32_MAX) return std::string(text);
    return std::to_string(*whole + (text[point + 1] >= '5' ? 1 : 0));
}

}  // namespace

std::span<const LibrdkafkaAlias> librdkafka_aliases() { return librdkafka_alias_rows; }

const LibrdkafkaAlias* find_librdkafka_alias(core::ConfigRole role, std::string_view name) {
    if (role != core::ConfigRole::producer && role != core::ConfigRole::consumer) return nullptr;
    const auto alias = std::ranges::find(librdkafka_alias_rows, name, &LibrdkafkaAlias::name);
    const bool applies =
        alias != librdkafka_alias_rows.end() && core::find_config(role, alias->java) != nullptr;
    return applies ? &*alias : nullptr;
}

std::span<const std::string_view> librdkafka_names_without_bearing() {
    return librdkafka_idle_names;
}

std::string from_librdkafka_value(core::ConfigRole role, std::string_view name,
                                  std::string_view value) {
    const LibrdkafkaAlias* alias = find_librdkafka_alias(role, name);
    const std::string_view java = alias == nullptr ? name : alias->java;
    const core::ConfigKey* key = core::find_config(role, java);
    std::string lower = config_files::lowercase(value);
    for (const ValueAlias& known : value_aliases)
        if (known.name == java && known.librdkafka == lower) return std::string(known.java);
    if (java == auto_offset_store || (key != nullptr && key->type == core::ConfigType::boolean)) {
        if (lower == "t" || lower == "1") return "true";
        if (lower == "f" || lower == "0") return "false";
        return lower;
    }
    if (java == "auto.offset.reset" && (lower == "earliest" || lower == "latest")) return lower;
    if (key != nullptr && key->type == core::ConfigType::choice) return lower;
    if (java == "linger.ms") return rounded_milliseconds(value);
    if (const auto number = parse_integer(value);
        number && name.ends_with(".kbytes") && *number >= 0 && *number <= INT32_MAX)
        return std::to_string(*number * 1'024);
    return std::string(value);
}

}  // namespace brokerscope::sim::scenario
