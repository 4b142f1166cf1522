#include "sim/scenario/settings/port_settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {

namespace {

PortSetting port_setting_at(const std::string& name, Place place, const SourceNames& sources) {
    const auto source = static_cast<std::size_t>(place.source);
    const bool is_included = source >= sources.first_included;
    const std::string& file = sources.names[source];
    return {.name = name,
            .place = source == 0 || is_included
                         ? fmt::format("{}:{}:{}", file, place.line, place.column)
                         : file,
            .is_included = is_included};
}

/// A YAML list means the same as Kafka's list with commas.
std::string port_setting_text(const Node& value) {
    std::string text = value.kind == Node::Kind::scalar ? value.scalar : "";
    for (const Node& item : value.items)
        text += (text.empty() ? "" : ",") + port_setting_text(item);
    for (const Entry& entry : value.entries)
        text += (text.empty() ? "" : ",") + entry.key + ':' + port_setting_text(entry.value);
    return text;
}

}  // namespace

bool is_port_setting(std::string_view name) {
    constexpr auto names = std::to_array<std::string_view>(
        {"advertised.listeners", "allow.everyone.if.no.acl.found", "alter.config.policy.class.name",
         "authorizer.class.name", "connections.max.reauth.ms", "controller.listener.names",
         "create.topic.policy.class.name", "delegation.token.secret.key",
         "listener.security.protocol.map", "listeners", "principal.builder.class",
         "security.providers", "super.users"});
    // This traffic never leaves the process.
    if (name == "sasl.mechanism.inter.broker.protocol" ||
        name == "sasl.mechanism.controller.protocol")
        return false;
    return std::ranges::count(names, name) > 0 || name.starts_with("ssl.") ||
           name.starts_with("sasl.") || name.starts_with("listener.name.");
}

void read_port_settings(const Node& document, const std::vector<IgnoredSetting>& unfilled,
                        const SourceNames& sources, ServedScenario& served) {
    for (const IgnoredSetting& setting : unfilled)
        if (is_port_setting(setting.name))
            served.port_settings.push_back(port_setting_at(setting.name, setting.place, sources));
    const Node* cluster = document.find("cluster");
    if (cluster == nullptr) return;
    served.states_version = cluster->find("version") != nullptr;
    const auto read = [&](const Node* config, const std::string& broker) {
        if (config == nullptr) return;
        for (const Entry& entry : config->entries) {
            if (!is_port_setting(entry.key)) continue;
            PortSetting setting = port_setting_at(entry.key, entry.value.place, sources);
            setting.value = port_setting_text(entry.value);
            setting.broker = broker;
            served.port_settings.push_back(std::move(setting));
        }
    };
    read(cluster->find("config"), "");
    read(cluster->find("broker.config"), "");
    const Node* brokers = cluster->find("brokers");
    if (brokers == nullptr) return;
    for (std::size_t i = 0; i < brokers->items.size(); ++i)
        read(brokers->items[i].find("config"), served.scenario.cluster.brokers.at(i).id);
}

}  // namespace brokerscope::sim::scenario
