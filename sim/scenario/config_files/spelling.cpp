// A setting as the user would write it in each kind of file.

#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

using core::ConfigRole;

const Setting* written_setting(const ConfigFile& file, ConfigRole role, std::string_view name,
                               std::string_view topic_name) {
    if (role == ConfigRole::producer)
        return file.producer ? find_setting(file.producer->settings, name) : nullptr;
    if (role == ConfigRole::consumer) {
        if (const Setting* setting = find_setting(file.listener, name)) return setting;
        return file.consumer ? find_setting(file.consumer->settings, name) : nullptr;
    }
    if (role == ConfigRole::broker) {
        for (const Broker& broker : file.brokers)
            if (const Setting* setting = find_setting(broker.settings, name)) return setting;
        return find_setting(file.controller, name);
    }
    const auto topic = std::ranges::find(file.topics, topic_name, &Topic::name);
    if (topic == file.topics.end()) return nullptr;
    if (name != "replication.factor") return find_setting(topic->settings, name);
    const std::optional<Setting>& factor = topic->replication_factor;
    return factor ? &*factor : nullptr;
}

std::string spring_key(ConfigRole role, std::string_view name) {
    if (name.contains('-') || name == "concurrency")
        return fmt::format("spring.kafka.listener.{}", name);
    const std::string_view property = spring_property(role, name);
    return property.empty() ? fmt::format("spring.kafka.{}.properties.{}", to_string(role), name)
                            : fmt::format("spring.kafka.{}.{}", to_string(role), property);
}

std::string variable_name(std::string_view prefix, std::string_view name) {
    std::string variable = std::string(prefix) + uppercase(name);
    std::ranges::replace(variable, '.', '_');
    return variable;
}

/// For a topic that a Compose file creates, or that already exists.
std::string topic_command(const ConfigFile& file, const Setting* written, std::string_view name,
                          std::string_view value, std::string_view topic_name) {
    const bool is_factor = name == "replication.factor";
    if (file.kind == FileKind::topics)
        return is_factor ? fmt::format(
                               "kafka-reassign-partitions.sh: {} replicas for each partition of {}",
                               value, topic_name)
                         : fmt::format("kafka-configs.sh --alter --topic {} --add-config {}={}",
                                       topic_name, name, value);
    if (!is_factor) return fmt::format("--config {}={}", name, value);
    if (written == nullptr || written->origin.spelling.starts_with("--"))
        return fmt::format("--replication-factor {}", value);
    const std::optional<Setting>& partitions =
        std::ranges::find(file.topics, topic_name, &Topic::name)->partitions;
    return fmt::format("{}{}{}:{}:{}", written->origin.spelling, file.notation.separator,
                       topic_name, partitions ? partitions->value : "1", value);
}

}  // namespace

Spelled spell_setting(const ConfigFile& file, ConfigRole role, std::string_view name,
                      std::string_view value, std::string_view topic) {
    const Setting* written = written_setting(file, role, name, topic);
    Spelled spelled{.line = written != nullptr ? written->origin.line : 0};
    std::string key(name);
    std::string_view separator = file.notation.separator;
    if (file.kind == FileKind::spring) key = spring_key(role, name);
    if (file.kind == FileKind::compose) key = variable_name(file.notation.prefix, name);
    if (written != nullptr && spelled.line > 0) key = written->origin.spelling;
    if (file.kind == FileKind::strimzi) {
        const bool is_factor = role == ConfigRole::topic && name == "replication.factor";
        if (is_factor) key = "spec.replicas";
        spelled.section = role == ConfigRole::topic ? fmt::format("KafkaTopic {}{}", topic,
                                                                  is_factor ? "" : ", spec.config")
                                                    : "spec.kafka.config";
    } else if (role == ConfigRole::topic) {
        spelled.text = topic_command(file, written, name, value, topic);
        return spelled;
    } else if (file.kind == FileKind::compose && !key.starts_with("KAFKA_")) {
        key.insert(0, "--override ");
        separator = "=";
    }
    // Compose rejects a boolean as the value of a variable.
    const bool needs_quotes =
        file.kind == FileKind::compose && separator != "=" && is_one_of(value, {"true", "false"});
    spelled.text = fmt::format("{0}{1}{2}{3}{2}", key, separator, needs_quotes ? "\"" : "", value);
    return spelled;
}

}  // namespace brokerscope::sim::config_files
