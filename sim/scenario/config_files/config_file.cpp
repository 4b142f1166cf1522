#include "sim/scenario/config_files/config_file.h"

#include "core/base/printable.h"
#include "sim/scenario/config_files/reading.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <system_error>

namespace brokerscope::sim::config_files {
namespace {

constexpr std::size_t config_size_max = 8 << 20;

/// A file of `key: value` lines is both YAML and properties, so its name decides.
bool looks_like_yaml(std::string_view path, std::string_view text) {
    bool is_first = true;
    for (const std::string_view line : split(text, '\n')) {
        const std::string_view content = trim(line.substr(0, line.find('#')));
        if (content.empty()) continue;
        if (is_one_of(content,
                      {"services:", "spring:", "spring.kafka:", "environment:", "spec:"}) ||
            content.starts_with("apiVersion:") || (is_first && content.starts_with('{')))
            return true;
        const std::size_t sign = content.find_first_of(":=");
        if (is_first && sign != std::string_view::npos && content[sign] == '=') return false;
        is_first = false;
    }
    const std::string name = lowercase(path);
    return name.ends_with(".yml") || name.ends_with(".yaml");
}

bool read_documents(Reading& reading, const std::vector<Entries>& documents) {
    Entries entries;
    for (const Entries& document : documents)
        entries.insert(entries.end(), document.begin(), document.end());
    return read_spring(reading, documents) || read_kafka_properties(reading, entries) ||
           read_environment_file(reading, entries);
}

bool read_as_yaml(Reading& reading, std::string_view text) {
    const auto yaml = parse_yaml(text);
    if (!yaml) {
        reading.fail(yaml.error().line, yaml.error().message);
        return true;
    }
    reading.file.notation.separator = ": ";
    if (yaml->tab_width > 0)
        reading.assume(
            fmt::format("A tab counts as {} spaces. YAML does not allow tabs as indentation.",
                        yaml->tab_width),
            fmt::format("一个制表符按 {} 个空格计。YAML 不允许用制表符缩进。", yaml->tab_width));
    if (read_strimzi(reading, yaml->documents)) return true;
    std::vector<Entries> documents;
    for (const YamlNode& document : yaml->documents) {
        if (document["scenario"].exists() && document["cluster"].exists()) {
            reading.fail(0,
                         "this is a scenario, not a Kafka configuration. To search it for "
                         "failures, use brokerscope sweep --faults.");
            return true;
        }
        documents.push_back(flatten(document));
    }
    return read_documents(reading, documents) ||
           std::ranges::any_of(yaml->documents,
                               [&](const YamlNode& root) { return read_compose(reading, root); });
}

bool read_as_properties(Reading& reading, std::string_view text) {
    const auto documents = parse_properties(text);
    if (documents) return read_documents(reading, *documents);
    reading.fail(documents.error().line, documents.error().message);
    return true;
}

}  // namespace

std::string_view to_string(FileKind kind) {
    constexpr auto names =
        std::to_array<std::string_view>({"broker", "producer", "consumer", "client", "librdkafka",
                                         "spring", "compose", "strimzi", "topics"});
    return names.at(static_cast<std::size_t>(kind));
}

std::string supported_kinds() {
    return "  a broker's server.properties\n"
           "  Java producer and consumer properties\n"
           "  librdkafka configuration\n"
           "  Spring Boot application.yml or application.properties, with spring.kafka\n"
           "  Docker Compose, with KAFKA_* or KAFKA_CFG_* variables\n"
           "  Strimzi Kafka, KafkaNodePool and KafkaTopic resources\n"
           "  the output of kafka-topics.sh --describe";
}

std::expected<ConfigFile, std::string> parse_config_file(std::string_view path,
                                                         std::string_view bytes,
                                                         const ReadOptions& options) {
    Reading reading(path, options);
    const std::optional<std::string> text = decode(bytes);
    const bool is_known =
        text && (read_topic_descriptions(reading, *text) ||
                 (looks_like_yaml(path, *text) ? read_as_yaml(reading, *text)
                                               : read_as_properties(reading, *text)));
    if (!is_known)
        reading.fail(0, "no Kafka settings found. Supported files:\n" + supported_kinds());
    if (!reading.error.empty()) return std::unexpected(std::move(reading.error));
    return std::move(reading.file);
}

std::expected<ConfigFile, std::string> read_config_file(const std::string& path,
                                                        const ReadOptions& options) {
    const auto failure = [&](const std::string& reason) {
        return std::unexpected(fmt::format("{}: {}", core::printable(path), reason));
    };
    const auto bytes = read_input_file(path, config_size_max + 1);
    if (!bytes) return failure(bytes.error());
    if (bytes->size() > config_size_max) return failure("larger than 8 MiB");
    return parse_config_file(path, *bytes, options);
}

}  // namespace brokerscope::sim::config_files
