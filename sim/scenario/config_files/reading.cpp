#include "sim/scenario/config_files/reading.h"

#include "core/base/printable.h"
#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/stated_version.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {
namespace {

bool has_secret_value(std::string_view value) {
    const std::string text = lowercase(value);
    return contains_any(text,
                        {"loginmodule", "password=", "secret=", "user.info=", "-----begin"}) ||
           (text.contains("://") && text.find('@', text.find("://")) != std::string::npos);
}

bool is_modeled_anywhere(std::string_view name) {
    using enum core::ConfigRole;
    return std::ranges::any_of(
        std::initializer_list<core::ConfigRole>{broker, topic, producer, consumer},
        [&](core::ConfigRole role) {
            const core::ConfigKey* key = core::find_config(role, name);
            return key != nullptr && key->modelled;
        });
}

std::string dotted_name(std::string_view name) {
    std::string text = lowercase(name);
    std::ranges::replace(text, '_', '.');
    std::ranges::replace(text, '-', '.');
    return text;
}

/// A stray line of a multi-line secret parses as a key, so only plausible keys are ever named.
bool is_plausible_key(const Entry& entry) {
    const std::string_view key = entry.key;
    if (key.empty() || key.size() > 150 || !is_alphanumeric(key, "._-[]")) return false;
    if (key.starts_with("KAFKA_") || key.starts_with("--")) return true;
    // Also a setting that is misspelled, such as `ack` or `enable_idempotence`.
    const std::string dotted = dotted_name(key);
    if (is_modeled_anywhere(dotted) || is_modeled_anywhere(dotted + "s")) return true;
    if (is_one_of(key, {"listeners", "port", "debug", "log_level", "preallocate"})) return true;
    const std::string_view first = key.substr(0, key.find('.'));
    return first.size() < key.size() && first == lowercase(first) && !entry.value.empty();
}

}  // namespace

bool is_secret_name(std::string_view name) {
    const std::string text = dotted_name(name);
    return text.ends_with(".key") || contains_any(text, {"passw",
                                                         "passphrase",
                                                         "pwd",
                                                         "secret",
                                                         "jaas",
                                                         "credential",
                                                         "token",
                                                         "user.info",
                                                         "username",
                                                         "api.key",
                                                         "apikey",
                                                         "access.key",
                                                         "private.key",
                                                         "license",
                                                         "sasl.",
                                                         "ssl.",
                                                         ".pem",
                                                         "auth.",
                                                         "oauthbearer.config",
                                                         "certificate.chain"});
}

bool is_topic_name(std::string_view name) {
    return !name.empty() && name.size() <= 249 && name != "." && name != ".." &&
           is_alphanumeric(name, "._-");
}

const Setting* find_setting(const Settings& settings, std::string_view name) {
    const auto found = std::ranges::find(settings, name, &Setting::name);
    return found == settings.end() ? nullptr : &*found;
}

void put(Settings& settings, Setting setting) {
    std::erase_if(settings, [&](const Setting& other) { return other.name == setting.name; });
    settings.push_back(std::move(setting));
}

void drop_defaults(Settings& settings) {
    std::erase_if(settings, [](const Setting& one) { return one.origin.line == 0; });
}

std::optional<Setting> extract(Settings& settings, std::string_view name) {
    const auto found = std::ranges::find(settings, name, &Setting::name);
    if (found == settings.end()) return std::nullopt;
    Setting setting = std::move(*found);
    settings.erase(found);
    return setting;
}

Reading::Reading(const Document& document, const ReadOptions& read_options)
    : options(read_options) {
    file.path = document.path;
    if (document.error) fail(document.error->line, document.error->message);
    if (document.syntax == Document::Syntax::yaml) file.notation.separator = ": ";
}

Origin Reading::origin_of(const Entry& entry) const {
    return {entry.file.empty() ? file.path : std::string(entry.file), entry.line, entry.spelling(),
            entry.leaf};
}

Block Reading::block_at(const Entry& entry, std::string section, std::string prefix) const {
    return {origin_of(entry).file, entry.line, std::move(section), std::move(prefix)};
}

void Reading::unknown(std::string key, const Entry& at, Text why) {
    file.unknowns.push_back({std::move(key), origin_of(at), std::move(why), topic});
}

void Reading::warn(Text sentence) {
    if (std::ranges::count(file.warnings, sentence) == 0) file.warnings.push_back(sentence);
    assume(std::move(sentence));
}

std::optional<Setting> Reading::take(std::string_view name, const Entry& entry) {
    if (is_secret_name(name) || !is_plausible_key(entry)) {
        ignore(entry);
        return std::nullopt;
    }
    const Interpolation filled =
        interpolate(trim(entry.value), placeholder_syntax, options.variables);
    if (has_secret_value(entry.value) || has_secret_value(filled.value.value_or(""))) {
        if (is_modeled_anywhere(name))
            fail(entry, entry.key +
                            ": the value contains a credential. Check for a stray backslash "
                            "or quote that joins it to the next line.");
        ignore(entry);
        return std::nullopt;
    }
    const Origin origin = origin_of(entry);
    for (const std::string& variable : filled.value ? filled.defaulted : filled.missing)
        file.placeholders.push_back(
            {origin, std::string(name), variable, filled.value.has_value(), topic});
    if (!filled.value) return std::nullopt;
    const std::string_view value = trim(*filled.value);
    const bool is_boolean = is_one_of(lowercase(value), {"true", "false"});
    return Setting{std::string(name), is_boolean ? lowercase(value) : std::string(value), origin};
}

std::optional<Setting> Reading::take_count(std::string_view name, const Entry& entry,
                                           std::int32_t max) {
    auto setting = take(name, entry);
    if (!setting) return setting;
    const std::int32_t count = to_count(setting->value).value_or(0);
    if (count >= 1 && count <= max) return setting;
    fail(entry, fmt::format("{}: expected a number from 1 to {}", entry.key, max));
    return std::nullopt;
}

void Reading::add(Settings& settings, std::string_view name, const Entry& entry) {
    constexpr std::size_t settings_max = 2000;
    if (settings.size() >= settings_max) return fail(entry, "more than 2,000 settings");
    // A later entry replaces an earlier one even if its own value is unknown.
    extract(settings, name);
    if (auto setting = take(name, entry)) settings.push_back(std::move(*setting));
}

void Reading::add_node(Settings settings, std::string name, Block block) {
    Broker broker{.name = std::move(name), .block = std::move(block)};
    for (const std::string_view key : {"broker.id", "node.id"})
        if (const auto id = extract(settings, key)) broker.id = to_count(id->value);
    if (const auto rack = extract(settings, "broker.rack")) broker.rack = rack->value;
    // Brokers that are newer than their protocol version still replicate as that version did.
    if (const Setting* protocol = find_setting(settings, "inter.broker.protocol.version"))
        note_version(leading_version(protocol->value),
                     {.line = protocol->origin.line, .file = protocol->origin.file});
    const Setting* voters = find_setting(settings, "controller.quorum.voters");
    const auto count =
        static_cast<std::int32_t>(voters != nullptr ? tokens(voters->value, ", ").size() : 0);
    if (count > 0 && voters->value.contains('@')) file.controllers = count;
    const Setting* roles = find_setting(settings, "process.roles");
    if (roles != nullptr && roles->value == "controller") {
        broker.settings = std::move(settings);
        file.controller_nodes.push_back(std::move(broker));
        return;
    }
    if (roles != nullptr && roles->value.contains("controller") && count > 0) file.voters = count;
    broker.settings = std::move(settings);
    file.brokers.push_back(std::move(broker));
}

void Reading::note_version(const std::string& version, const Entry& at) {
    if (!version.empty()) file.versions.push_back({"version", version, origin_of(at)});
}

void Reading::ignore(const Entry& entry) {
    std::string name =
        is_plausible_key(entry) ? entry.spelling() : fmt::format("line {}", entry.line);
    if (ignored_.insert(name).second) file.ignored.push_back(std::move(name));
}

void Reading::not_modeled(const std::string& key) {
    if (std::ranges::find(file.not_modeled, key) == file.not_modeled.end())
        file.not_modeled.push_back(key);
}

void Reading::assume(Text sentence) {
    if (std::ranges::find(file.assumptions, sentence) == file.assumptions.end())
        file.assumptions.push_back(std::move(sentence));
}

void Reading::fail(std::int32_t line, std::string_view message) {
    fail(Entry{.line = line}, message);
}

void Reading::fail(const Entry& at, std::string_view message) {
    if (!error.empty()) return;
    const std::string first(message.substr(0, message.find(" Supported files:")));
    failure = {"file", origin_of(at), {{{"en", first}}}};
    const std::string path = core::printable(failure.origin.file);
    const std::int32_t line = at.line;
    error = line > 0 ? fmt::format("{}:{}: {}", path, line, message)
                     : fmt::format("{}: {}", path, message);
}

}  // namespace brokerscope::sim::config_files
