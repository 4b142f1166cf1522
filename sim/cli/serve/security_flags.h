#pragma once
// The options for TLS, SASL and ACLs that `serve` and `crash-test` share.

#include "sim/cli/command.h"
#include "sim/serve/listener_settings.h"

#include <expected>
#include <vector>

namespace brokerscope::sim::cli {

struct SecurityFlags {
    std::string tls;
    std::vector<std::string> clients;
    std::vector<std::string> users;
    std::string users_file;
    bool has_acls = false;
    std::vector<std::string> super_users;

    void add_to(CLI::App& command);
    /// ACLs are broker settings, so that a recording has them.
    void add_settings(ScenarioChoice& choice) const;
    /// Adds what these options ask of the ports.
    void describe(ListenerFlags& ports) const;
    /// Finds an option that lacks another one.
    std::expected<void, std::string> check() const;
    /// `hosts` are what the brokers advertise. No error quotes a password.
    std::expected<security::Security, std::string> open(
        const std::vector<std::string>& hosts) const;
    /// Lines for the properties of a client of such a port; empty for plaintext.
    std::string client_settings(const security::Security& security,
                                const security::PortRules& rules) const;
};

}  // namespace brokerscope::sim::cli
