#include "sim/scenario/settings/client_config.h"

#include "sim/scenario/settings/librdkafka_settings.h"

namespace brokerscope::sim::scenario {

std::expected<core::ProducerConfig, std::string> producer_config_of(const Settings& settings,
                                                                    std::string_view profile) {
    core::ProducerConfig config;
    for (const auto& [name, value] : settings)
        if (!config.apply(name, value)) return std::unexpected(std::string{});
    const core::Duration timeout = config.delivery_timeout;
    // Unlike the Java client, librdkafka lets a record expire before its request does
    // (rd_kafka_topic_conf_finalize).
    const bool librdkafka = is_librdkafka(profile);
    if (librdkafka) config.delivery_timeout_was_set.value = false;
    if (const auto resolved = config.resolve(); !resolved) return std::unexpected(resolved.error());
    if (!librdkafka) return config;
    config.delivery_timeout = timeout;
    if (timeout <= config.linger)
        return std::unexpected(std::string{"message.timeout.ms: must be greater than linger.ms"});
    return config;
}

std::expected<core::ConsumerConfig, std::string> consumer_config_of(const Settings& settings) {
    core::ConsumerConfig config;
    for (const auto& [name, value] : settings)
        if (name != auto_offset_store && !config.apply(name, value))
            return std::unexpected(std::string{});
    if (const auto checked = config.check(); !checked) return std::unexpected(checked.error());
    return config;
}

bool stores_offsets_when_polled(const Settings& consumer) {
    const auto found = consumer.find(auto_offset_store);
    return found == consumer.end() || found->second == "true";
}

}  // namespace brokerscope::sim::scenario
