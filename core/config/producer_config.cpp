#include "core/config/producer_config.h"

#include "core/config/client_rows.h"

namespace brokerscope::core {

namespace {

/// Kafka's four spellings of three numbers.
ConfigResult read_acks(ProducerConfig& config, const ConfigKey& key, std::string_view text) {
    if (text == "all" || text == "-1")
        config.acks = -1;
    else if (text == "0")
        config.acks = 0;
    else if (text == "1")
        config.acks = 1;
    else
        return wrong_value(key, "one of all, -1, 0, 1", text);
    return {};
}

ConfigResult read_gzip_level(ProducerConfig& config, const ConfigKey& key, std::string_view text) {
    return read_gzip_level(key, text, config.compression_levels.gzip);
}

ConfigResult read_partitioner(ProducerConfig& config, const ConfigKey& key, std::string_view text) {
    constexpr std::string_view round_robin =
        "org.apache.kafka.clients.producer.RoundRobinPartitioner";
    if (text.empty())
        config.partitioner = Partitioner::built_in;
    else if (text == round_robin || text == "RoundRobinPartitioner")
        config.partitioner = Partitioner::round_robin;
    else
        return wrong_value(
            key, "RoundRobinPartitioner, or an empty value for the default partitioner", text);
    return {};
}

/// The choices are in the order of `KeyPartitioner`, after `java`.
ConfigResult read_key_partitioner(ProducerConfig& config, const ConfigKey& key,
                                  std::string_view text) {
    KeyPartitioner position{};
    if (auto read = read_value(key, text, position); !read) return read;
    config.key_partitioner = static_cast<KeyPartitioner>(static_cast<int>(position) + 1);
    return {};
}

ConfigResult read_idempotence(ProducerConfig& config, const ConfigKey& key, std::string_view text) {
    config.idempotence_was_set.value = true;
    return read_value(key, text, config.enable_idempotence);
}

ConfigResult read_delivery_timeout(ProducerConfig& config, const ConfigKey& key,
                                   std::string_view text) {
    config.delivery_timeout_was_set.value = true;
    return read_value(key, text, config.delivery_timeout);
}

ConfigResult read_transactional_id(ProducerConfig& config, const ConfigKey& key,
                                   std::string_view text) {
    if (text.empty() || text.size() > INT16_MAX)
        return wrong_value(key, "a name of 1 to 32767 bytes", text.substr(0, 40));
    config.transactional_id = text;
    return {};
}

namespace producer_table {
using enum ConfigType;

constexpr auto rows = std::to_array<ConfigRow<ProducerConfig>>({
    {"acks", choice, "all", read_acks, INT64_MIN, INT64_MAX, "all|-1|0|1"},
    {"batch.size", bytes, "16384", field<&ProducerConfig::batch_size>, 0, INT32_MAX},
    {"buffer.memory", bytes, "33554432", field<&ProducerConfig::buffer_memory>, 0},
    {"compression.gzip.level", count, "-1", read_gzip_level, -1, 9},
    {"compression.lz4.level", count, "9",
     field<&ProducerConfig::compression_levels, &CompressionLevels::lz4>, 1, 17},
    {"compression.type", choice, "none", field<&ProducerConfig::compression_type>, INT64_MIN,
     INT64_MAX, "none|gzip|snappy|lz4|zstd"},
    {"compression.zstd.level", count, "3",
     field<&ProducerConfig::compression_levels, &CompressionLevels::zstd>, -131'072, 22},
    {"delivery.timeout.ms", milliseconds, "120000", read_delivery_timeout, 0, INT32_MAX},
    {"enable.idempotence", boolean, "true", read_idempotence},
    {"key.serializer", text, ""},
    {"linger.ms", milliseconds, "5", field<&ProducerConfig::linger>, 0},
    {"max.block.ms", milliseconds, "60000", field<&ProducerConfig::max_block>, 0},
    {"max.in.flight.requests.per.connection", count, "5",
     field<&ProducerConfig::max_in_flight_requests_per_connection>, 1, INT32_MAX},
    {"max.request.size", bytes, "1048576", field<&ProducerConfig::max_request_size>, 0, INT32_MAX},
    {"metadata.max.idle.ms", milliseconds, "300000"},
    {"partitioner", choice, "", read_key_partitioner, INT64_MIN, INT64_MAX,
     "consistent|consistent_random|fnv1a|fnv1a_random|murmur2|murmur2_random|random"},
    {"partitioner.adaptive.partitioning.enable", boolean, "true",
     field<&ProducerConfig::partitioner_adaptive_partitioning_enable>},
    {"partitioner.availability.timeout.ms", milliseconds, "0",
     field<&ProducerConfig::partitioner_availability_timeout>, 0},
    {"partitioner.class", text, "", read_partitioner},
    {"partitioner.ignore.keys", boolean, "false", field<&ProducerConfig::partitioner_ignore_keys>},
    {"receive.buffer.bytes", bytes, "32768"},
    {"retries", count, "2147483647", field<&ProducerConfig::retries>, 0, INT32_MAX},
    {"transaction.timeout.ms", milliseconds, "60000", field<&ProducerConfig::transaction_timeout>,
     INT32_MIN, INT32_MAX},
    {"transaction.two.phase.commit.enable", boolean, "false"},
    {"transactional.id", text, "", read_transactional_id},
    {"value.serializer", text, ""},
});
}  // namespace producer_table

constexpr ConfigTable table{join(client_table::rows<ProducerConfig>, producer_table::rows)};

}  // namespace

std::span<const ConfigKey> producer_config_keys() { return table.keys(); }

ConfigResult ProducerConfig::apply(std::string_view name, std::string_view text) {
    return table.apply(ConfigRole::producer, *this, name, text);
}

ConfigResult ProducerConfig::resolve() {
    if (enable_idempotence) {
        std::string_view conflict;
        if (retries == 0) conflict = "retries greater than 0";
        if (acks != -1) conflict = "acks=all";
        if (max_in_flight_requests_per_connection > idempotent_in_flight_max)
            return std::unexpected(fmt::format(
                "max.in.flight.requests.per.connection: must be at most {} for an idempotent "
                "producer, found {}; lower it or set enable.idempotence=false",
                idempotent_in_flight_max, max_in_flight_requests_per_connection));
        if (!conflict.empty() && idempotence_was_set.value)
            return std::unexpected(fmt::format("enable.idempotence: requires {}", conflict));
        enable_idempotence = conflict.empty();
    }
    if (!transactional_id.empty() && !enable_idempotence)
        return std::unexpected(
            std::string{"transactional.id: requires enable.idempotence=true, acks=all and retries "
                        "greater than 0"});
    const Duration needed = linger + client.request_timeout;
    if (delivery_timeout < needed) {
        if (delivery_timeout_was_set.value)
            return std::unexpected(std::string{
                "delivery.timeout.ms: must be at least linger.ms + request.timeout.ms"});
        delivery_timeout = needed;
    }
    return {};
}

}  // namespace brokerscope::core
