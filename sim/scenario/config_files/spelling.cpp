// A setting as the user would write it in each kind of file.

#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

using core::ConfigRole;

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
    if (file.kind == FileKind::topics || file.kind == FileKind::snapshot)
        return is_factor ? fmt::format(
                               "kafka-reassign-partitions.sh: {} replicas for each partition of {}",
                               value, topic_name)
                         : fmt::format("kafka-configs.sh --alter --topic {} --add-config {}={}",
                                       topic_name, name, value);
    if (!is_factor) return fmt::format("--config {}={}", name, value);
    if (written != nullptr && written->origin.spelling == "--replica-assignment")
        return fmt::format("--replication-factor {} in place of --replica-assignment", value);
    if (written == nullptr || written->origin.spelling.starts_with("--"))
        return fmt::format("--replication-factor {}", value);
    const std::optional<Setting>& partitions =
        std::ranges::find(file.topics, topic_name, &Topic::name)->partitions;
    return fmt::format("{}{}{}:{}:{}", written->origin.spelling, file.notation.separator,
                       topic_name, partitions ? partitions->value : "1", value);
}

/// The place of `written`, or else that of `block`.
Spelled placed(const ConfigFile& file, const Setting* written, const Block& block) {
    if (written != nullptr && written->origin.line > 0)
        return {.line = written->origin.line, .file = written->origin.file};
    return {.section = block.section,
            .file = block.file.empty() ? file.path : block.file,
            .block_line = block.line};
}

std::string assignment(const ConfigFile& file, std::string_view path, std::string_view key,
                       std::string_view value) {
    if (path.ends_with(".json")) return fmt::format(R"("{}": "{}")", key, value);
    std::string_view separator = file.notation.separator;
    if (path != file.path) separator = path.ends_with("ml") ? ": " : "=";
    // Compose rejects a boolean as the value of a variable.
    const bool needs_quotes =
        key == uppercase(key) && separator != "=" && is_one_of(value, {"true", "false"});
    return fmt::format("{0}{1}{2}{3}{2}", key, separator, needs_quotes ? "\"" : "", value);
}

/// What replaces an assignment of YAML or JSON. A longer key would not work on that line. Returns
/// false, and changes nothing, for any other syntax.
bool replace_leaf(Spelled& spelled, const ConfigFile& file, const Setting* written,
                  std::string_view value) {
    if (written == nullptr || written->origin.line == 0 || written->origin.leaf.empty())
        return false;
    const Origin& origin = written->origin;
    const ConfigFile yaml{.path = origin.file, .notation = {.separator = ": "}};
    spelled.text = assignment(yaml, origin.file, origin.leaf, value);
    // Kubernetes takes only text as the value of a variable.
    if (file.kind == FileKind::kubernetes ||
        (origin.leaf == "value" && file.kind != FileKind::strimzi))
        spelled.text = fmt::format(R"({}: "{}")", origin.leaf, value);
    if (origin.leaf == "value") spelled.section = origin.spelling;
    return true;
}

/// Returns false, and changes nothing, if a configuration file can have the setting.
bool spell_in_code(Spelled& spelled, const ConfigFile& file, std::string_view name) {
    const auto code = file.safe_code.find(name);
    if (code != file.safe_code.end()) spelled.text = code->second;
    return code != file.safe_code.end();
}

std::string pascal_case(std::string_view name) {
    std::string text;
    for (const std::string_view word : tokens(name, "._"))
        text.append(uppercase(word.substr(0, 1))).append(word.substr(1));
    return text;
}

Spelled spell_for_client(const ConfigFile& file, ConfigRole role, std::string_view name,
                         std::string_view value) {
    const Client client =
        (role == ConfigRole::producer ? file.producer : file.consumer).value_or(Client{});
    const Setting* written = find_setting(client.settings, name);
    if (written == nullptr) written = find_setting(file.listener, name);
    Spelled spelled = placed(file, written, client.block);
    const bool is_dotnet = file.kind == FileKind::dotnet;
    const std::string text = is_dotnet ? pascal_case(value) : std::string(value);
    if (spell_in_code(spelled, file, name) || replace_leaf(spelled, file, written, text))
        return spelled;
    std::string key = client.block.prefix + (is_dotnet ? pascal_case(name) : std::string(name));
    if (file.kind == FileKind::spring) key = spring_key(role, name);
    if (spelled.line > 0) key = written->origin.spelling;
    spelled.text = assignment(file, spelled.file, key, text);
    return spelled;
}

Spelled spell_for_topic(const ConfigFile& file, const Topic& topic, std::string_view name,
                        std::string_view value) {
    const bool is_factor = name == "replication.factor";
    const std::optional<Setting>& factor = topic.replication_factor;
    const Setting* written = is_factor && factor ? &*factor : find_setting(topic.settings, name);
    Spelled spelled = placed(file, written, topic.block);
    if (spell_in_code(spelled, file, name)) return spelled;
    if (file.kind == FileKind::strimzi) {
        spelled.text = fmt::format("{}: {}", is_factor ? "replicas" : name, value);
        spelled.section =
            fmt::format("KafkaTopic {}, spec{}", topic.name, is_factor ? "" : ".config");
        replace_leaf(spelled, file, written, value);
    } else if (file.kind == FileKind::terraform) {
        spelled.text = is_factor ? fmt::format("replication_factor = {}", value)
                                 : fmt::format(R"("{}" = "{}")", name, value);
    } else if (file.kind == FileKind::helm) {
        spelled.text = fmt::format("{}: {}", is_factor ? "replicationFactor" : name, value);
    } else {
        spelled.text = topic_command(file, written, name, value, topic.name);
    }
    return spelled;
}

}  // namespace

Spelled spell_node_setting(const ConfigFile& file, const Broker& node, std::string_view name,
                           std::string_view value) {
    const Setting* written = find_setting(node.settings, name);
    Spelled spelled = placed(file, written, node.block);
    spelled.section = file.kind == FileKind::strimzi ? "spec.kafka.config" : node.block.section;
    if (file.kind != FileKind::snapshot && replace_leaf(spelled, file, written, value))
        return spelled;
    const bool has_variables = !file.notation.prefix.empty();
    std::string key = has_variables ? variable_name(file.notation.prefix, name) : std::string(name);
    if (spelled.line > 0) key = written->origin.spelling;
    if (has_variables && key.contains('.') && !spelled.file.ends_with(".properties"))
        spelled.text = fmt::format("--override {}={}", key, value);
    else if (has_variables && spelled.line == 0 && file.kind != FileKind::compose)
        spelled.text = fmt::format("- {{name: {}, value: \"{}\"}}", key, value);
    else if (file.kind == FileKind::snapshot)
        spelled.text = fmt::format("{}={}", key, value);
    else
        spelled.text = assignment(file, spelled.file, key, value);
    return spelled;
}

Spelled spell_setting(const ConfigFile& file, ConfigRole role, std::string_view name,
                      std::string_view value, std::string_view topic) {
    if (role == ConfigRole::broker)
        return spell_node_setting(file, file.brokers.empty() ? Broker{} : file.brokers.front(),
                                  name, value);
    if (role != ConfigRole::topic) return spell_for_client(file, role, name, value);
    const auto found = std::ranges::find(file.topics, topic, &Topic::name);
    return spell_for_topic(file, found != file.topics.end() ? *found : Topic{std::string(topic)},
                           name, value);
}

}  // namespace brokerscope::sim::config_files
