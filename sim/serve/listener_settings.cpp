#include "sim/serve/listener_settings.h"

#include "core/broker/listeners.h"
#include "core/config/broker_config.h"
#include "sim/scenario/config_files/text.h"
#include "sim/serve/security/sasl_exchange.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

namespace brokerscope::sim {

namespace {

using scenario::PortSetting;
using security::ClientAuth;
using security::PortRules;

constexpr std::uint16_t kafka_default_port = 9092;
constexpr std::size_t advertised_host_bytes_max = 253;

/// `NAME://HOST:PORT`
struct ListenerEntry {
    std::string name;
    std::string host;
    std::uint16_t port = 0;
};

std::vector<std::string> items_in(const PortSetting* setting) {
    std::vector<std::string> items;
    if (setting == nullptr || !setting->value) return items;
    for (const std::string_view item : config_files::tokens(*setting->value, ", \t\r\n"))
        items.emplace_back(item);
    return items;
}

std::optional<ListenerEntry> listener_entry_from(const std::string& text) {
    const std::size_t scheme = text.find("://");
    const std::size_t colon = text.rfind(':');
    if (scheme == 0 || scheme == std::string::npos || colon == scheme) return std::nullopt;
    std::string host = text.substr(scheme + 3, colon - scheme - 3);
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    const std::string name = text.substr(0, scheme);
    const std::int32_t port = config_files::to_count(text.substr(colon + 1)).value_or(-1);
    if (port < 0 || port > UINT16_MAX || host.size() > advertised_host_bytes_max ||
        (!host.empty() && !config_files::is_alphanumeric(host, "._-:%")) ||
        !config_files::is_alphanumeric(name, "._-"))
        return std::nullopt;
    return ListenerEntry{config_files::uppercase(name), host, static_cast<std::uint16_t>(port)};
}

std::optional<PortRules> rules_of_protocol(const std::string& protocol) {
    for (const bool needs_tls : {false, true})
        for (const bool needs_sasl : {false, true})
            if (PortRules rules{needs_tls, needs_sasl}; rules.protocol() == protocol) return rules;
    return std::nullopt;
}

/// Whether it asks for nothing that a server without the setting lacks.
bool asks_for_nothing(const PortSetting& setting) {
    constexpr auto neutral = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{"ssl.client.auth", "none"},
         {"ssl.principal.mapping.rules", "DEFAULT"},
         {"allow.everyone.if.no.acl.found", "true"},
         {"allow.everyone.if.no.acl.found", "false"},  // the default, which `show` prints
         {"connections.max.reauth.ms", "0"},
         {"principal.builder.class",
          "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder"}});
    const bool is_security =
        !setting.name.starts_with("listener.name.") ||
        config_files::contains_any(setting.name, {".ssl.", ".sasl.", ".principal.", ".reauth."});
    return !is_security || setting.value == "" ||
           std::ranges::any_of(neutral, [&](const auto& one) {
               return setting.name.ends_with(one.first) && setting.value == one.second;
           });
}

std::string_view remedy_for(const std::string& name) {
    if (name == "super.users" || name == "allow.everyone.if.no.acl.found")
        return "it has no effect without an authorizer; add --acls, or remove it";
    if (name.ends_with("ssl.client.auth"))
        return "no listener that it applies to uses TLS; add --tls FOLDER, or remove it";
    if (name.ends_with("sasl.enabled.mechanisms"))
        return "no listener that it applies to uses SASL; add --user NAME:PASSWORD, or remove it";
    if (name.starts_with("ssl.") || name.contains(".ssl."))
        return "serve takes its certificates from --tls FOLDER, and has no other TLS setting than "
               "ssl.client.auth; remove it";
    if (name.starts_with("sasl.") || name.contains(".sasl."))
        return "serve takes its users from --user or --users, and has no other SASL setting than "
               "sasl.enabled.mechanisms; remove it";
    return "serve cannot apply it; remove it";
}

class ListenerPlanner {
public:
    ListenerPlanner(const scenario::Cluster& cluster, const std::vector<PortSetting>& settings,
                    const ListenerFlags& flags)
        : cluster_(cluster), settings_(settings), flags_(flags) {}

    std::expected<ListenerPlan, std::vector<std::string>> run() {
        for (; broker_ < cluster_.brokers.size(); ++broker_) {
            check_authorizer();
            add_broker();
        }
        if (errors_.empty()) check_ports();
        if (errors_.empty()) reject_unused();
        if (!errors_.empty()) return std::unexpected(std::move(errors_));
        for (const PortSetting& setting : settings_)
            if (applied_.contains(&setting)) plan_.applied.push_back(setting);
        return std::move(plan_);
    }

private:
    const std::string& broker_id() const { return cluster_.brokers[broker_].id; }

    static void add_once(std::vector<std::string>& lines, std::string line) {
        if (std::ranges::count(lines, line) == 0) lines.push_back(std::move(line));
    }
    void fail(const PortSetting& setting, std::string_view what) {
        add_once(errors_, fmt::format("{}: {}: {}", setting.place, setting.name, what));
    }

    /// The current broker's value; null if it has none, or an empty one.
    const PortSetting* find(std::string_view name) {
        const PortSetting* found = nullptr;
        for (const PortSetting& setting : settings_) {
            if (setting.name != name || (!setting.broker.empty() && setting.broker != broker_id()))
                continue;
            found = &setting;
            considered_.insert(found);
        }
        if (found != nullptr && !found->value)
            fail(*found, "its placeholder has no default; set it in the scenario");
        return found == nullptr || found->value.value_or("").empty() ? nullptr : found;
    }
    const PortSetting* apply(const PortSetting* setting) {
        applied_.insert(setting);
        return setting;
    }
    /// A value for one listener comes before the broker's.
    const PortSetting* apply_for(const std::string& listener, std::string_view name) {
        const PortSetting* general = find(name);
        const PortSetting* own =
            find(fmt::format("listener.name.{}.{}", config_files::lowercase(listener), name));
        return apply(own != nullptr ? own : general);
    }

    /// The loader has applied the valid values, and has dropped the others.
    void check_authorizer() {
        const auto has_authorizer = [](const scenario::Broker& broker) {
            const auto setting = broker.config.find("authorizer.class.name");
            return setting != broker.config.end() && !setting->second.empty();
        };
        if (find("authorizer.class.name") == nullptr) {
            if (errors_.empty() &&
                (flags_.asks_for_acls || std::ranges::any_of(cluster_.brokers, has_authorizer)))
                add_once(errors_,
                         fmt::format("brokerscope: {}, but a setting leaves {} without "
                                     "authorizer.class.name, so any client could use it. Remove "
                                     "one of them.",
                                     flags_.asks_for_acls ? "--acls is given"
                                                          : "other brokers enforce ACLs",
                                     broker_id()));
            return;
        }
        for (const char* name :
             {"authorizer.class.name", "super.users", "allow.everyone.if.no.acl.found"}) {
            const PortSetting* setting = find(name);
            if (setting == nullptr) continue;
            if (const auto valid = core::BrokerConfig{}.apply(name, setting->value.value_or(""));
                !valid)
                add_once(errors_, fmt::format("{}: {}", setting->place, valid.error()));
        }
    }

    /// Without the controllers' listeners, which exist only in the simulation.
    std::vector<ListenerEntry> entries_of(const PortSetting* setting) {
        std::vector<std::string> hidden = items_in(find("controller.listener.names"));
        if (hidden.empty()) hidden.emplace_back("CONTROLLER");
        for (std::string& name : hidden) name = config_files::uppercase(name);
        std::vector<ListenerEntry> entries;
        for (const std::string& item : items_in(setting)) {
            auto entry = listener_entry_from(item);
            if (!entry)
                fail(*setting, "expected a list such as PLAINTEXT://localhost:9092,SSL://:9093");
            else if (std::ranges::count(entries, entry->name, &ListenerEntry::name) > 0)
                fail(*setting, entry->name + " appears twice; give each listener its own name");
            else if (std::ranges::count(hidden, entry->name) == 0)
                entries.push_back(*std::move(entry));
        }
        return entries;
    }

    PortRules protocol_of(const ListenerEntry& entry, const PortSetting& written) {
        std::string protocol = entry.name;
        for (const std::string& pair : items_in(find("listener.security.protocol.map")))
            if (config_files::uppercase(pair).starts_with(entry.name + ':'))
                protocol = config_files::uppercase(pair.substr(entry.name.size() + 1));
        const auto rules = rules_of_protocol(protocol);
        if (!rules)
            fail(written,
                 fmt::format("{0} has no security protocol; add {0}:PLAINTEXT, SSL, "
                             "SASL_PLAINTEXT or SASL_SSL to listener.security.protocol.map",
                             entry.name));
        else if (const bool lacks_tls = rules->needs_tls && !flags_.has_tls,
                 lacks_users = rules->needs_sasl && !flags_.has_users;
                 lacks_tls || lacks_users)
            fail(written, fmt::format("a listener with {} needs {}{}{}", protocol,
                                      lacks_tls ? "--tls FOLDER" : "",
                                      lacks_tls && lacks_users ? " and " : "",
                                      lacks_users ? "--user NAME:PASSWORD" : ""));
        return rules.value_or(PortRules{});
    }

    void add_client_auth(PortRules& rules, const std::string& listener) {
        rules.client_auth =
            flags_.has_client_certificates ? ClientAuth::required : ClientAuth::requested;
        const PortSetting* setting = apply_for(listener, "ssl.client.auth");
        if (setting == nullptr) return;
        const std::string value = config_files::lowercase(setting->value.value_or(""));
        if (value == "required")
            rules.client_auth = ClientAuth::required;
        else if (value == "requested" || value == "none")
            rules.client_auth = value == "none" ? ClientAuth::none : ClientAuth::requested;
        else
            fail(*setting, "expected required, requested or none");
        if (flags_.asks_for_client_certificates && rules.client_auth != ClientAuth::required)
            fail(*setting, value +
                               " contradicts --client-cert, which requires a certificate from "
                               "every client; remove one of them");
    }

    void add_mechanisms(PortRules& rules, const std::string& listener) {
        const PortSetting* setting = apply_for(listener, "sasl.enabled.mechanisms");
        if (setting == nullptr) return;
        rules.mechanisms = items_in(setting);
        if (rules.mechanisms.empty() || std::ranges::any_of(rules.mechanisms, [](const auto& one) {
                return std::ranges::count(security::mechanisms, one) == 0;
            }))
            fail(*setting,
                 fmt::format("expected some of {}", fmt::join(security::mechanisms, ", ")));
    }

    void add_port(const std::string& name, ListenerPort port) {
        if (port.rules.needs_tls) add_client_auth(port.rules, name);
        if (port.rules.needs_sasl) add_mechanisms(port.rules, name);
        auto listener = std::ranges::find(plan_.listeners, name, &ServedListener::name);
        if (listener == plan_.listeners.end())
            listener = plan_.listeners.insert(listener, {name, {}});
        listener->ports.push_back(std::move(port));
    }

    /// Brokers that share a setting share one machine here, so they get consecutive ports.
    std::uint16_t port_of_broker(std::uint16_t first, const PortSetting* setting) {
        if (first == 0 || (setting != nullptr && !setting->broker.empty())) return first;
        if (first + cluster_.brokers.size() - 1 > UINT16_MAX)
            add_once(
                errors_,
                fmt::format("{} {}: {} brokers need consecutive ports, and the highest port is "
                            "{}; choose a lower one",
                            setting != nullptr ? setting->place + ": port" : "brokerscope: --port",
                            first, cluster_.brokers.size(), UINT16_MAX));
        return static_cast<std::uint16_t>(first + broker_);
    }

    core::Endpoint advertised_as(const ListenerEntry& entry, const PortSetting& setting) {
        if (is_any_address(entry.host))
            fail(setting,
                 "a client cannot connect to " + entry.host + "; name a host that it can reach");
        return {advertised_by_default(entry.host), port_of_broker(entry.port, &setting)};
    }

    void add_broker() {
        const PortSetting* listeners = find("listeners");
        const PortSetting* advertised = find("advertised.listeners");
        const bool has_flags =
            !flags_.address.empty() || !flags_.advertise.empty() || flags_.port != 0;
        if (listeners != nullptr && !listeners->is_included && !has_flags)
            return add_listeners(*listeners, advertised != nullptr && !advertised->is_included
                                                 ? advertised
                                                 : nullptr);
        if (listeners == nullptr && advertised != nullptr && !advertised->is_included &&
            !flags_.stays_on_loopback)
            return add_advertised(*advertised);
        // An included file describes other machines. Its protocols still are the least to require.
        for (const PortSetting* unused : {listeners, advertised}) {
            if (unused == nullptr) continue;
            for (const ListenerEntry& entry : entries_of(unused)) protocol_of(entry, *unused);
            add_once(plan_.notes,
                     fmt::format("{}: note: not using the addresses in {}, because {}",
                                 unused->place, unused->name,
                                 unused->is_included
                                     ? "they are an included file's; --override sets them"
                                     : "--port, --address and --advertise replace them"));
        }
        add_default(flags_.port, std::nullopt);
    }

    void add_default(std::uint16_t port, const std::optional<core::Endpoint>& advertised) {
        auto plain = default_listener(flags_.address.empty() ? "127.0.0.1" : flags_.address,
                                      flags_.advertise, {port_of_broker(port, nullptr)},
                                      {flags_.has_tls, flags_.has_users});
        if (!plain) return add_once(errors_, "brokerscope: " + plain.error());
        if (advertised) plain->ports.front().advertised = *advertised;
        add_port("", std::move(plain->ports.front()));
    }

    void apply_listener_names() {
        apply(find("controller.listener.names"));
        apply(find("listener.security.protocol.map"));
    }

    /// Kafka's default listener has port 9092.
    void add_advertised(const PortSetting& setting) {
        const std::vector<ListenerEntry> entries = entries_of(apply(&setting));
        if (entries.size() != 1) return fail(setting, "without listeners, it must have one entry");
        if (!flags_.advertise.empty()) return fail(setting, "remove either it or --advertise");
        apply_listener_names();
        protocol_of(entries.front(), setting);
        add_default(flags_.port != 0 ? flags_.port : kafka_default_port,
                    advertised_as(entries.front(), setting));
    }

    void add_listeners(const PortSetting& listeners, const PortSetting* advertised) {
        apply_listener_names();
        const std::vector<ListenerEntry> entries = entries_of(apply(&listeners));
        const std::vector<ListenerEntry> told = entries_of(apply(advertised));
        constexpr std::size_t count_max = 1 + core::more_outside_listeners.size();
        if (entries.empty() || entries.size() > count_max)
            fail(listeners, fmt::format("expected 1 to {} listeners for clients", count_max));
        for (const ListenerEntry& entry : told)
            if (std::ranges::count(entries, entry.name, &ListenerEntry::name) == 0)
                fail(*advertised, entry.name + " is not one of the listeners");
        for (const ListenerEntry& entry : entries) {
            const auto own = std::ranges::find(told, entry.name, &ListenerEntry::name);
            add_port(entry.name,
                     {.host = entry.host.empty() ? "0.0.0.0" : entry.host,
                      .number = port_of_broker(entry.port, &listeners),
                      .advertised = own != told.end()
                                        ? advertised_as(*own, *advertised)
                                        : core::Endpoint{advertised_by_default(entry.host), 0},
                      .rules = protocol_of(entry, listeners)});
        }
    }

    void check_ports() {
        std::vector<const ListenerPort*> seen;
        for (const ServedListener& listener : plan_.listeners) {
            if (listener.ports.size() != cluster_.brokers.size())
                return add_once(errors_,
                                "brokerscope: listeners: every broker needs the same names");
            for (const ListenerPort& port : listener.ports) {
                if (port.number != 0 && std::ranges::any_of(seen, [&](const ListenerPort* other) {
                        return other->number == port.number &&
                               (other->host == port.host || is_any_address(other->host) ||
                                is_any_address(port.host));
                    }))
                    add_once(
                        errors_,
                        fmt::format("brokerscope: listeners: port {} is needed twice. All brokers "
                                    "run on this machine, and those that share a listener take "
                                    "consecutive ports; choose ports that are further apart",
                                    port.number));
                seen.push_back(&port);
            }
        }
    }

    void reject_unused() {
        for (const PortSetting& setting : settings_)
            if (!considered_.contains(&setting) && !asks_for_nothing(setting) &&
                setting.name != "listener.security.protocol.map" &&
                setting.name != "controller.listener.names")
                fail(setting,
                     fmt::format(
                         "{}{}", remedy_for(setting.name),
                         setting.is_included ? " (set it to null next to \"include\")" : ""));
    }

    const scenario::Cluster& cluster_;
    const std::vector<PortSetting>& settings_;
    const ListenerFlags& flags_;
    std::size_t broker_ = 0;
    std::set<const PortSetting*> considered_;  ///< applied, or replaced by another one
    std::set<const PortSetting*> applied_;     ///< that only a server reads
    ListenerPlan plan_;
    std::vector<std::string> errors_;
};

}  // namespace

std::expected<ListenerPlan, std::vector<std::string>> plan_listeners(
    const scenario::Cluster& cluster, const std::vector<scenario::PortSetting>& settings,
    const ListenerFlags& flags) {
    return ListenerPlanner(cluster, settings, flags).run();
}

std::expected<std::vector<PortRules>, std::vector<std::string>> plan_loopback_ports(
    const scenario::ServedScenario& served, ListenerFlags flags) {
    flags.address = "127.0.0.1";
    flags.stays_on_loopback = true;
    const auto plan = plan_listeners(served.scenario.cluster, served.port_settings, flags);
    if (!plan) return std::unexpected(plan.error());
    ASSERT(plan->listeners.size() == 1);
    std::vector<PortRules> rules;
    for (const ListenerPort& port : plan->listeners.front().ports) rules.push_back(port.rules);
    return rules;
}

}  // namespace brokerscope::sim
