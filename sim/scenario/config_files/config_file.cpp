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

bool read_document(Reading& reading, const Document& document) {
    if (document.syntax == Document::Syntax::log || document.syntax == Document::Syntax::hcl) {
        reading.fail(0, "only brokerscope audit reads Terraform files and client logs");
        return true;
    }
    if (read_topic_descriptions(reading, document.text)) return true;
    if (!reading.error.empty() || read_snapshot(reading, document.root()) ||
        read_strimzi(reading, document.nodes))
        return true;
    if (document.root()["scenario"].exists() && document.root()["cluster"].exists()) {
        reading.fail(0,
                     "this is a scenario, not a Kafka configuration. To search it for failures, "
                     "use brokerscope sweep --faults.");
        return true;
    }
    return read_spring(reading, document.entries) ||
           read_kafka_properties(reading, document.all_entries()) ||
           std::ranges::any_of(document.nodes,
                               [&](const YamlNode& root) { return read_compose(reading, root); }) ||
           read_environment_file(reading, document.syntax == Document::Syntax::yaml
                                              ? document.all_entries()
                                              : document.variables());
}

}  // namespace

std::string_view to_string(FileKind kind) {
    constexpr auto names = std::to_array<std::string_view>(
        {"broker",       "producer", "consumer",  "client",  "librdkafka", "spring", "compose",
         "strimzi",      "topics",   "snapshot",  "log",     "kubernetes", "helm",   "terraform",
         "cloud-stream", "quarkus",  "micronaut", "streams", "connect",    "dotnet", "code"});
    return names.at(static_cast<std::size_t>(kind));
}

std::string supported_kinds() {
    return "  properties of brokers, Java clients, librdkafka, Kafka Streams and Kafka Connect\n"
           "  Spring Boot, Spring Cloud Stream, Quarkus, Micronaut and .NET settings\n"
           "  Docker Compose, Kubernetes, Strimzi, Bitnami Helm values and Terraform\n"
           "  a client's startup log, and the output of kafka-topics.sh --describe";
}

std::expected<ConfigFile, std::string> parse_config_file(std::string_view path,
                                                         std::string_view bytes,
                                                         const ReadOptions& options) {
    const Document document(std::string(path), bytes);
    Reading reading(document, options);
    if (!read_document(reading, document))
        reading.fail(0, "no Kafka settings found. Supported files:\n" + supported_kinds());
    if (!reading.error.empty()) return std::unexpected(std::move(reading.error));
    return std::move(reading.file);
}

std::expected<ConfigFile, std::string> read_config_file(const std::string& path,
                                                        const ReadOptions& options) {
    const auto failure = [&](const std::string& reason) {
        return std::unexpected(fmt::format("{}: {}", core::printable(path), reason));
    };
    const auto bytes = read_input_start(path, config_size_max + 1);
    if (!bytes) return failure(bytes.error());
    return parse_config_file(path, *bytes, options);
}

}  // namespace brokerscope::sim::config_files
