#include "sim/scenario/config_files/stated_version.h"

#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

/// Confluent Platform has its own numbers and patch releases: 5.5 is Kafka 2.5, and 7.8 is 3.8.
std::string of_confluent_platform(const std::string& version) {
    const auto parts = split(version, '.');
    const std::int32_t major = to_count(parts[0]).value_or(0);
    const std::int32_t minor = parts.size() > 1 ? to_count(parts[1]).value_or(0) : 0;
    if (major <= 3) return "0";
    if (major == 6) return fmt::format("2.{}", minor + 6);
    return fmt::format("{}.{}", major <= 5 ? major - 3 : major - 4, minor);
}

}  // namespace

std::string leading_version(std::string_view text) {
    std::string number(text.substr(0, text.find_first_not_of("0123456789.")).substr(0, 20));
    while (number.ends_with('.')) number.pop_back();
    return number.starts_with('.') ? "" : number;
}

std::string version_of_image(std::string_view image) {
    image = image.substr(0, image.find('@'));
    const std::string_view file = image.substr(image.rfind('/') + 1);
    const std::size_t colon = file.find(':');
    if (colon == std::string_view::npos) return {};
    const std::string_view name = file.substr(0, colon);
    std::string_view tag = file.substr(colon + 1);
    // Compose: ${KAFKA_VERSION:-3.9.0}
    if (tag.starts_with("${") && tag.contains('-')) tag.remove_prefix(tag.find('-') + 1);
    // Strimzi: 0.45.0-kafka-3.9.0
    if (const std::size_t at = tag.find("-kafka-"); at != std::string_view::npos)
        return leading_version(tag.substr(at + 7));
    // Scala's version comes first: 2.13-2.8.1
    if (tag.starts_with("2.11-") || tag.starts_with("2.12-") || tag.starts_with("2.13-"))
        return leading_version(tag.substr(5));
    std::string version = leading_version(tag);
    if (version.empty()) return {};
    if (name.starts_with("cp-") || name == "confluent-local") return of_confluent_platform(version);
    // Other images number their own releases.
    const bool is_kafkas =
        image.contains("apache/") || image.contains("bitnami") || image.contains("wurstmeister/");
    return is_kafkas ? version : "";
}

}  // namespace brokerscope::sim::config_files
