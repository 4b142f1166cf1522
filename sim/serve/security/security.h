#pragma once
// What a server's ports require of clients.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

struct ssl_ctx_st;

namespace brokerscope::sim::security {

/// The values of ssl.client.auth.
enum class ClientAuth : std::uint8_t { none, requested, required };

/// Of one port.
struct PortRules {
    bool needs_tls = false;
    bool needs_sasl = false;
    /// Nothing: as the TLS context says.
    std::optional<ClientAuth> client_auth = std::nullopt;
    /// The enabled ones. By default, all that the server has.
    std::vector<std::string> mechanisms = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"};

    bool is_plaintext() const { return !needs_tls && !needs_sasl; }
    /// The value of security.protocol.
    std::string protocol() const {
        return std::string(needs_sasl ? "SASL_" : "") + (needs_tls ? "SSL" : "PLAINTEXT");
    }
};

/// The certificates and the users that all ports share.
struct Security {
    std::shared_ptr<ssl_ctx_st> tls = nullptr;
    std::string tls_folder = {};                        ///< absolute
    std::map<std::string, std::string> passwords = {};  ///< by user

    /// Of a port that requires all of these.
    PortRules rules() const { return {tls != nullptr, !passwords.empty()}; }
};

}  // namespace brokerscope::sim::security
