#pragma once
// From Kafka's settings to a server's listeners (AbstractKafkaConfig, SocketServerConfigs).
//
// Security fails closed: a setting counts as applied only where a port uses it, and every other one
// is an error, unless its value asks for nothing.

#include "sim/scenario/settings/port_settings.h"
#include "sim/serve/listeners.h"

namespace brokerscope::sim {

/// What the command line says. Empty and 0 mean that it says nothing.
struct ListenerFlags {
    std::string address;
    std::string advertise;
    std::uint16_t port = 0;
    bool has_tls = false;
    bool has_users = false;
    bool has_client_certificates = false;
    /// The options of this very command line. No setting may cancel them.
    bool asks_for_acls = false;
    bool asks_for_client_certificates = false;
    bool stays_on_loopback = false;  ///< whatever the settings advertise
};

struct ListenerPlan {
    std::vector<ServedListener> listeners;
    std::vector<scenario::PortSetting> applied;
    std::vector<std::string> notes;
};

/// The errors are whole messages. None quotes a value that may be a secret.
std::expected<ListenerPlan, std::vector<std::string>> plan_listeners(
    const scenario::Cluster& cluster, const std::vector<scenario::PortSetting>& settings,
    const ListenerFlags& flags);

/// For a front end that chooses its own ports on loopback: what each broker's port must require.
std::expected<std::vector<security::PortRules>, std::vector<std::string>> plan_loopback_ports(
    const scenario::ServedScenario& served, ListenerFlags flags);

}  // namespace brokerscope::sim
