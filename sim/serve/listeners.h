#pragma once
// The listeners of a served cluster. As in Kafka, a client is told the addresses of the listener
// through which it has connected.

#include "core/env/network.h"
#include "sim/serve/security/security.h"

#include <cstdint>
#include <expected>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct ListenerPort {
    std::string host;           ///< to listen on
    std::uint16_t number = 0;   ///< 0: any that is free
    core::Endpoint advertised;  ///< port 0: the one that it listens on
    security::PortRules rules;
};

struct ServedListener {
    std::string name;                 ///< empty for the default one
    std::vector<ListenerPort> ports;  ///< one for each broker

    /// `127.0.0.1:9092,127.0.0.1:9093`
    std::string bootstrap_servers() const;
};

/// With brackets around an IPv6 address.
std::string host_and_port(const std::string& host, std::int32_t port);
/// `0.0.0.0` or `::`.
bool is_any_address(const std::string& host);
/// What Kafka advertises for a host that it listens on: the machine's name for all interfaces.
std::string advertised_by_default(const std::string& host);

/// The one listener of a server without the setting `listeners`.
std::expected<ServedListener, std::string> default_listener(const std::string& address,
                                                            const std::string& advertised_host,
                                                            const std::vector<std::uint16_t>& ports,
                                                            const security::PortRules& rules);

/// Whether any port has this rule.
bool has_port(const std::vector<ServedListener>& listeners, bool security::PortRules::* rule);

}  // namespace brokerscope::sim
