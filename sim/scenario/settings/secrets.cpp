#include "sim/scenario/settings/secrets.h"

#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/secret_values.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/yaml/document_walk.h"
#include "sim/scenario/yaml/set_path.h"

#include <utility>

namespace brokerscope::sim::scenario {
namespace {

using config_files::hidden_value;

bool is_always_ignored(core::ConfigRole role, std::string_view name) {
    // With several controllers, process.roles selects combined mode.
    if (!is_known_setting(role, name) || name == "process.roles") return false;
    // The settings of the authorizer are ignored only for some values.
    if (!setting_spellings(role, "librdkafka-2.0", name).empty()) return false;
    const SettingClass found = classify_setting(role, "librdkafka-2.0", name, "a list, or a map");
    return found.kind == SettingClass::Kind::no_bearing && found.name.empty();
}

bool is_hidden_at(DocumentPath path) {
    if (path.empty()) return false;
    const auto role = settings_at(path.first(path.size() - 1));
    return role &&
           (config_files::is_secret_name(path.back()) || is_always_ignored(*role, path.back()));
}

/// Inside `{}`, YAML splits a value at each comma, and makes keys without values of the rest.
void drop_split_secrets(Node& settings) {
    bool follows_secret = false;
    for (Entry& entry : std::exchange(settings.entries, {})) {
        if (follows_secret && entry.value.kind == Node::Kind::null &&
            !config_files::is_secret_name(entry.key) && !entry.key.contains('.'))
            continue;
        follows_secret = config_files::is_secret_name(entry.key);
        settings.entries.push_back(std::move(entry));
    }
}

bool is_name_character(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
           c == '_' || c == '-';
}

}  // namespace

bool hide_secrets(Node& node, std::vector<std::string> path) {
    bool found = false;
    walk_document(node, std::move(path), [&](Node& value, DocumentPath at) {
        if (settings_at(at)) drop_split_secrets(value);
        if (value.kind == Node::Kind::null || !is_hidden_at(at)) return;
        value = {Node::Kind::scalar, false, value.place, std::string(hidden_value), {}, {}};
        found = true;
    });
    return found;
}

std::string without_secrets(std::string_view text) {
    std::size_t start = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (is_name_character(text[i])) continue;
        const std::string_view name = text.substr(start, i - start);
        // Without a dot, `NAME:` is more likely the name of a client or topic.
        const bool assigns = text[i] == '=' || (text[i] == ':' && name.contains('.'));
        if (assigns && config_files::is_secret_name(name))
            return std::string(text.substr(0, i + 1)).append(hidden_value);
        start = i + 1;
    }
    return std::string(text);
}

std::string set_without_secret(std::string_view set) {
    const std::size_t equals = set.find('=');
    const auto path = split_path(set.substr(0, equals));
    if (equals == std::string_view::npos || !path || !is_hidden_at(*path) ||
        set.substr(equals + 1) == "null")
        return std::string(set);
    return std::string(set.substr(0, equals + 1)).append(hidden_value);
}

}  // namespace brokerscope::sim::scenario
