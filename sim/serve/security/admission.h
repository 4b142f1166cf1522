#pragma once
// Decides what becomes of each frame of one connection. Before the login, no frame reaches a
// broker, as in Kafka's SaslServerAuthenticator. No secret ever does, so no recording has one.

#include "core/base/api_key.h"
#include "core/base/bytes.h"
#include "core/protocol/api_versions.h"
#include "sim/serve/security/sasl_exchange.h"
#include "sim/serve/security/security.h"

namespace brokerscope::sim::security {

class Admission {
public:
    struct Decision {
        std::optional<core::SharedBytes> forward = std::nullopt;  ///< to the broker
        std::optional<core::Bytes> response = std::nullopt;       ///< to the client
        std::string complaint = {};                               ///< for the server's output
        /// The connection ends after the response, if there is one.
        bool closes() const { return !complaint.empty() && !forward; }
    };

    /// `versions` are the broker's. All three references outlive it.
    Admission(const PortRules& rules, const core::ApiVersionsResponse& versions, Vault& vault,
              FindCredential find)
        : rules_(rules), versions_(versions), vault_(vault), find_(std::move(find)) {}

    /// Pre: the request's header is valid, unless `expects_token`.
    Decision decide(const core::SharedBytes& frame);
    bool is_admitted() const {
        return !rules_.needs_sasl || (exchange_ && exchange_->is_complete());
    }
    /// After version 0 of SaslHandshake, frames are tokens without a header.
    bool expects_token() const { return has_bare_tokens_ && !is_admitted(); }
    /// What an unfinished login keeps of the client's tokens.
    std::size_t memory_bytes() const { return exchange_ ? exchange_->memory_bytes() : 0; }
    /// Empty without a login.
    std::string user() const { return exchange_ && is_admitted() ? exchange_->user() : ""; }

private:
    Decision list_versions(const core::SharedBytes& frame) const;
    Decision handshake(const core::SharedBytes& frame);
    Decision authenticate(SaslExchange& exchange, const core::SharedBytes& frame) const;
    Decision without_secrets(core::ApiKey api, const core::SharedBytes& frame);

    const PortRules& rules_;
    const core::ApiVersionsResponse& versions_;
    Vault& vault_;
    FindCredential find_;
    std::optional<SaslExchange> exchange_;
    bool has_bare_tokens_ = false;
};

}  // namespace brokerscope::sim::security
