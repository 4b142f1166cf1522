#include "sim/scenario/settings/setting_hints.h"

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/settings/librdkafka_settings.h"
#include "sim/scenario/settings/setting_catalog.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

using core::ConfigRole;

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

/// Kafka's name for an environment variable such as KAFKA_CFG_NUM_PARTITIONS, or for a Spring
/// property such as spring.kafka.producer.batch-size.
std::string dotted_name(std::string_view name) {
    std::string dotted(name);
    for (char& c : dotted) {
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
        if (c == '_' || c == '-') c = '.';
    }
    for (const std::string_view prefix :
         {"spring.", "kafka.", "cfg.", "producer.", "consumer.", "listener.", "properties."})
        if (dotted.starts_with(prefix)) dotted.erase(0, prefix.size());
    return dotted;
}

/// For names from frameworks and container images.
std::string respelling_hint(ConfigRole role, std::string_view name) {
    const std::string dotted = dotted_name(name);
    if (role == ConfigRole::consumer && dotted == "ack.mode")
        return ": that is a Spring property; \"commit\" in the client's \"process\" sets when "
               "offsets are committed";
    if (role == ConfigRole::consumer && dotted == "concurrency")
        return ": that is a Spring property; set the client's \"instances\"";
    if (dotted == name) return {};
    for (const std::string& known : {dotted, dotted + ".ms"})
        if (has(role, known)) return fmt::format(": write \"{}\"", known);
    return {};
}

std::string librdkafka_hint(ConfigRole role, std::string_view name) {
    const LibrdkafkaAlias* alias = find_librdkafka_alias(role, name);
    return fmt::format(": that is a librdkafka name; set \"profile: librdkafka-2.0\", or {}",
                       alias == nullptr
                           ? "remove it"
                           : fmt::format("write \"{}\"{}", alias->java,
                                         name.ends_with(".kbytes") ? " in bytes" : ""));
}

std::string suggestion(ConfigRole role, std::string_view profile, std::string_view name) {
    if (name.contains('=')) return ": write a colon and a space instead of \"=\"";
    if (name == "include") return ": write it one level up, next to \"config\"";
    if (!is_librdkafka(profile) && is_known_setting(role, name) && is_librdkafka_only(name))
        return librdkafka_hint(role, name);
    for (const ConfigRole other :
         {ConfigRole::producer, ConfigRole::consumer, ConfigRole::topic, ConfigRole::broker}) {
        const bool is_alias = is_librdkafka(profile) && is_known_setting(other, name);
        if (other == role || (!has(other, name) && !is_alias)) continue;
        const std::string_view own = core::config_synonym(role, name);
        if (own.empty()) return fmt::format(": it is a {} setting", core::to_string(other));
        return fmt::format(": it is a {} setting; the {} setting is \"{}\"", core::to_string(other),
                           core::to_string(role), own);
    }
    if (const std::string known = in_milliseconds(role, name); !known.empty())
        return fmt::format(": write \"{}\", which also accepts a duration such as 12h", known);
    if (std::string hint = respelling_hint(role, name); !hint.empty()) return hint;
    std::vector<std::string_view> names = known_setting_names(role, profile);
    std::erase_if(names, [](std::string_view one) { return one.ends_with('.'); });
    return did_you_mean(name, names);
}

}  // namespace

std::string unknown_setting(ConfigRole role, std::string_view name) {
    return unknown_setting(role, "", name);
}

std::string unknown_setting(ConfigRole role, std::string_view profile, std::string_view name) {
    const std::string hint = suggestion(role, profile, name);
    return fmt::format("unknown {} setting \"{}\"{}", core::to_string(role),
                       name.substr(0, name.find('=')), hint.empty() ? "; remove it" : hint);
}

}  // namespace brokerscope::sim::scenario
