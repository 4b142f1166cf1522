#include "sim/scenario/settings/settings.h"

#include "core/config/broker_config.h"
#include "core/config/consumer_config.h"
#include "core/config/parsed_value.h"
#include "core/config/producer_config.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/client_config.h"
#include "sim/scenario/settings/librdkafka_settings.h"
#include "sim/scenario/settings/setting_catalog.h"

#include <fmt/format.h>

#include <type_traits>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

using core::ConfigRole;
using core::ConfigType;

/// Nanoseconds of the unit in which Kafka writes a setting of this type; 0 if it is no duration.
std::int64_t unit_of(ConfigType type) {
    constexpr std::int64_t second = 1'000'000'000;
    switch (type) {
        case ConfigType::milliseconds: return second / 1'000;
        case ConfigType::seconds: return second;
        case ConfigType::minutes: return 60 * second;
        case ConfigType::hours: return 3'600 * second;
        default: return 0;
    }
}

/// `text` as Kafka writes it, or what is wrong with it.
std::expected<std::string, std::string> in_kafkas_words(const core::ConfigKey& key,
                                                        std::string_view name,
                                                        std::string_view text) {
    if (key.type == ConfigType::boolean) {
        if (const auto truth = parse_boolean(text)) return *truth ? "true" : "false";
        return std::unexpected(fmt::format("{}: \"{}\" is neither true nor false", name, text));
    }
    if (parse_integer(text)) return std::string(text);
    if (const std::int64_t unit = unit_of(key.type)) {
        const auto span = parse_duration(text);
        if (!span)
            return std::unexpected(fmt::format("{}: \"{}\" is neither an integer nor {}", name,
                                               text, describe(Form::duration)));
        if (span->ns % unit != 0)
            return std::unexpected(
                fmt::format("{}: {} is not a multiple of {}, the unit of this setting", name, text,
                            to_string(core::Duration{unit})));
        return fmt::format("{}", span->ns / unit);
    }
    if (key.type == ConfigType::bytes) {
        if (const auto bytes = parse_size(text)) return fmt::format("{}", *bytes);
        return std::unexpected(fmt::format("{}: \"{}\" is neither an integer nor {}", name, text,
                                           describe(Form::size)));
    }
    return key.type == ConfigType::choice ? core::parsed_value(key, text) : std::string(text);
}

core::ConfigResult apply(ConfigRole role, std::string_view name, std::string_view text) {
    switch (role) {
        case ConfigRole::broker: return core::BrokerConfig{}.apply(name, text);
        case ConfigRole::topic: return core::TopicConfig{}.apply(name, text);
        case ConfigRole::producer: return core::ProducerConfig{}.apply(name, text);
        case ConfigRole::consumer: return core::ConsumerConfig{}.apply(name, text);
    }
    UNREACHABLE("a role that is none");
}

/// What a node makes of its settings, or what contradicts itself in them; an empty error where one
/// alone is wrong, which is told where it stands.
template <class Config>
std::expected<Config, std::string> configure(const Settings& settings, std::string_view profile) {
    if constexpr (std::is_same_v<Config, core::ProducerConfig>) {
        return producer_config_of(settings, profile);
    } else if constexpr (std::is_same_v<Config, core::ConsumerConfig>) {
        return consumer_config_of(settings);
    } else {
        Config config;
        for (const auto& [name, value] : settings)
            if (!config.apply(name, value)) return std::unexpected(std::string{});
        if (const auto checked = config.check(); !checked) return std::unexpected(checked.error());
        return config;
    }
}

/// Notes on how a value came about are no part of what a configuration means.
void forget_notes(core::BrokerConfig& config) { config.settings.clear(); }
void forget_notes(core::ConsumerConfig& config) { config.classic_name_set.clear(); }
void forget_notes(core::ProducerConfig&) {}
void forget_notes(core::TopicConfig&) {}

/// May `name` be written beside `settings` without a change of anything? Some settings mean
/// something only when they are set.
template <class Config>
bool changes_nothing(const Settings& settings, std::string_view profile, const std::string& name,
                     const std::string& value) {
    Settings more = settings;
    more.emplace(name, value);
    auto before = configure<Config>(settings, profile);
    auto after = configure<Config>(more, profile);
    if (!before || !after) return false;
    forget_notes(*before);
    forget_notes(*after);
    return *before == *after;
}

/// A broker has so many settings that applying all of them again for each default would take most
/// of the time of a lesson's step. So each default is applied to the configuration so far.
Settings with_broker_defaults(Settings all) {
    auto config = configure<core::BrokerConfig>(all, "");
    if (!config) return all;
    core::ConfigMap notes = std::exchange(config->settings, {});
    for (const auto& [name, value] : setting_defaults(ConfigRole::broker)) {
        if (all.contains(name)) continue;
        core::BrokerConfig after = *config;
        after.settings = std::move(notes);
        const bool is_valid = after.apply(name, value) && after.check();
        notes = std::exchange(after.settings, {});
        if (is_valid && after == *config)
            all.emplace(name, value);
        else
            notes.erase(name);
    }
    return all;
}

bool changes_nothing(ConfigRole role, const Settings& settings, std::string_view profile,
                     const std::string& name, const std::string& value) {
    switch (role) {
        case ConfigRole::broker:
            return changes_nothing<core::BrokerConfig>(settings, profile, name, value);
        case ConfigRole::topic:
            return changes_nothing<core::TopicConfig>(settings, profile, name, value);
        case ConfigRole::producer:
            return changes_nothing<core::ProducerConfig>(settings, profile, name, value);
        case ConfigRole::consumer:
            return changes_nothing<core::ConsumerConfig>(settings, profile, name, value);
    }
    UNREACHABLE("a role that is none");
}

}  // namespace

std::expected<std::string, std::string> normalize_setting(ConfigRole role, std::string_view name,
                                                          std::string_view text) {
    const core::ConfigKey* key = core::find_config(role, name);
    if (role == ConfigRole::consumer && name == auto_offset_store)
        return in_kafkas_words({name, ConfigType::boolean, "true"}, name, text);
    if (key == nullptr || !key->modelled) {
        SettingClass found = classify_setting(role, "", name, text);
        if (found.message.empty()) found.message = fmt::format("{} is not modeled", name);
        return std::unexpected(std::move(found.message));
    }
    // Records in the offsets topic store the group ID with a 16-bit length.
    if (name == "group.id" && text.size() > std::size_t{INT16_MAX})
        return std::unexpected(fmt::format("group.id: must be at most {} bytes long, found {}",
                                           INT16_MAX, text.size()));
    auto value = in_kafkas_words(*key, name, text);
    if (!value) return value;
    if (const auto applied = apply(role, name, *value); !applied)
        return std::unexpected(applied.error());
    return value;
}

std::expected<std::string, std::string> normalize_setting(ConfigRole role, std::string_view profile,
                                                          std::string_view name,
                                                          std::string_view text) {
    if (!is_librdkafka(profile) || role == ConfigRole::broker || role == ConfigRole::topic)
        return normalize_setting(role, name, text);
    const std::string translated = from_librdkafka_value(role, name, text);
    const LibrdkafkaAlias* alias = find_librdkafka_alias(role, name);
    if (alias == nullptr) return normalize_setting(role, name, translated);
    if (const auto number = parse_integer(text);
        number && (*number < alias->min || *number > alias->max))
        return std::unexpected(
            fmt::format("{}: expected {} to {}, found {}", name, alias->min, alias->max, *number));
    auto value = normalize_setting(role, alias->java, translated);
    if (!value && value.error().starts_with(alias->java))
        value.error().replace(0, alias->java.size(), name);
    return value;
}

std::optional<std::string> find_contradiction(ConfigRole role, const Settings& settings) {
    return find_contradiction(role, "", settings);
}

std::optional<std::string> find_contradiction(ConfigRole role, std::string_view profile,
                                              const Settings& settings) {
    const auto why = [&](const auto& config) -> std::optional<std::string> {
        if (config) return std::nullopt;
        return config.error().empty() ? std::nullopt : std::optional(config.error());
    };
    if (role == ConfigRole::producer)
        return why(configure<core::ProducerConfig>(settings, profile));
    if (role == ConfigRole::consumer)
        return why(configure<core::ConsumerConfig>(settings, profile));
    if (role == ConfigRole::broker) return why(configure<core::BrokerConfig>(settings, profile));
    return why(configure<core::TopicConfig>(settings, profile));
}

std::string write_setting(ConfigRole role, std::string_view name, std::string_view text) {
    const core::ConfigKey* key = core::find_config(role, name);
    const auto number = parse_integer(text);
    if (key == nullptr || !number || *number <= 0) return std::string(text);
    const std::int64_t unit = unit_of(key->type);
    if (unit > 0 && *number <= INT64_MAX / unit) return to_string(core::Duration{*number * unit});
    if (key->type == ConfigType::bytes && *number % 1'024 == 0) return size_to_string(*number);
    return std::string(text);
}

Settings setting_defaults(ConfigRole role) {
    Settings defaults;
    for (const core::ConfigKey& key : core::config_table(role))
        if (key.modelled && !key.default_text.empty()) defaults.emplace(key.name, key.default_text);
    return defaults;
}

Settings with_defaults(ConfigRole role, const Settings& own) {
    return with_defaults(role, "", own);
}

Settings with_defaults(ConfigRole role, std::string_view profile, const Settings& own) {
    if (role == ConfigRole::broker) return with_broker_defaults(own);
    Settings all = own;
    if (role == ConfigRole::consumer && is_librdkafka(profile))
        all.emplace(auto_offset_store, "true");
    for (const auto& [name, value] : setting_defaults(role))
        if (changes_nothing(role, all, profile, name, value)) all.emplace(name, value);
    return all;
}

}  // namespace brokerscope::sim::scenario
