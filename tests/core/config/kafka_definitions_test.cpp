// The configuration tables against the definitions that `./dev conformance programs` has stored
// from Kafka's jars. docs/reference/differing-responses.md must list exactly the differences.

#include "core/config/config_table.h"
#include "tests/support/paths.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <fnmatch.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace brokerscope::core {
namespace {

std::vector<std::string> split_at(const std::string& text, char separator) {
    std::vector<std::string> parts;
    std::istringstream in(text);
    for (std::string part; std::getline(in, part, separator);) parts.push_back(part);
    return parts;
}

/// By aspect: `type`, `default`, `range`.
using Definition = std::map<std::string, std::string>;
/// By role and name: `topic/segment.bytes`.
using Definitions = std::map<std::string, Definition>;

std::string sorted_choices(std::vector<std::string> choices) {
    for (std::string& choice : choices) std::erase(choice, ' ');
    std::ranges::sort(choices);
    return fmt::format("{}", fmt::join(choices, "|"));
}

/// `valid` is `[1,...]`, `[1,...,9] or -1` or `-`.
std::string range_of(const std::string& type, const std::string& valid) {
    const long long limit = type == "LONG" ? INT64_MAX : type == "INT" ? INT32_MAX : INT16_MAX;
    long long min = -limit - 1;
    long long max = limit;
    if (valid != "-") {
        const std::vector<std::string> parts = split_at(valid.substr(1), ',');
        min = std::stoll(parts.at(0));
        if (parts.size() == 3) max = std::stoll(parts[2]);
    }
    return fmt::format("{}..{}", valid.ends_with("or -1") ? -1 : min, max);
}

Definitions of_kafka() {
    Definitions all;
    std::ifstream file(source_path("tests/conformance/programs/recorded/configs.txt"));
    for (std::string line; std::getline(file, line);) {
        const std::vector<std::string> fields = split_at(line, '\t');
        const std::string &type = fields.at(2), &valid = fields.at(4);
        Definition& definition = all[fields.at(0) + "/" + fields.at(1)];
        definition = {{"type", type == "BOOLEAN" ? "boolean" : "text"}, {"default", fields.at(3)}};
        if (type == "INT" || type == "LONG" || type == "SHORT") {
            definition["type"] = "integer";
            definition["range"] = range_of(type, valid);
        } else if (type == "STRING" && valid != "-") {
            definition["range"] = sorted_choices(split_at(valid.substr(1, valid.size() - 2), ','));
        }
    }
    return all;
}

Definitions of_brokerscope() {
    Definitions all;
    for (const ConfigRole role :
         {ConfigRole::broker, ConfigRole::topic, ConfigRole::producer, ConfigRole::consumer})
        for (const ConfigKey& key : config_table(role)) {
            Definition& definition = all[fmt::format("{}/{}", to_string(role), key.name)];
            definition = {{"type", "text"}, {"default", std::string(key.default_text)}};
            if (key.type == ConfigType::boolean) {
                definition["type"] = "boolean";
            } else if (key.type == ConfigType::choice) {
                definition["range"] = sorted_choices(split_at(std::string(key.choices), '|'));
            } else if (key.type != ConfigType::text) {
                definition["type"] = "integer";
                // The value of a setting that is not modeled is never used.
                if (key.modelled) definition["range"] = fmt::format("{}..{}", key.min, key.max);
            }
        }
    return all;
}

/// By `role/name aspect`: what both sides say.
std::map<std::string, std::string> differences(const Definitions& kafka, const Definitions& here) {
    std::map<std::string, std::string> found;
    for (const auto& [name, theirs] : kafka)
        if (!here.contains(name)) found[name + " missing"] = "only in Kafka";
    for (const auto& [name, ours] : here) {
        const auto theirs = kafka.find(name);
        if (theirs == kafka.end()) {
            found[name + " extra"] = "not in Kafka";
            continue;
        }
        for (const auto& [aspect, value] : theirs->second)
            if (ours.contains(aspect) && ours.at(aspect) != value)
                found[fmt::format("{} {}", name, aspect)] =
                    fmt::format("Kafka: {}, here: {}", value, ours.at(aspect));
    }
    return found;
}

/// Patterns from the rows "| `setting`, `setting` | `aspect` | reason |".
std::vector<std::string> listed_differences() {
    std::vector<std::string> patterns;
    std::ifstream page(source_path("docs/reference/differing-responses.md"));
    bool is_in_section = false;
    for (std::string line; std::getline(page, line);) {
        if (line.starts_with("## "))
            is_in_section = line == "## Settings that are defined differently";
        if (!is_in_section || !line.starts_with("| `")) continue;
        const std::vector<std::string> cells = split_at(line, '|');
        const std::vector<std::string> settings = split_at(cells.at(1), '`');
        for (std::size_t i = 1; i < settings.size(); i += 2)
            patterns.push_back(settings[i] + " " + split_at(cells.at(2), '`').at(1));
    }
    return patterns;
}

TEST(KafkaDefinitions, differ_only_as_documented) {
    const Definitions kafka = of_kafka();
    ASSERT_GT(kafka.size(), 300U);
    auto unlisted = differences(kafka, of_brokerscope());
    for (const std::string& pattern : listed_differences()) {
        const auto matches = [&](const auto& one) {
            return fnmatch(pattern.c_str(), one.first.c_str(), 0) == 0;
        };
        EXPECT_GT(std::erase_if(unlisted, matches), 0U) << "no longer differs: " << pattern;
    }
    for (const auto& [what, how] : unlisted) ADD_FAILURE() << what << ": " << how;
}

}  // namespace
}  // namespace brokerscope::core
