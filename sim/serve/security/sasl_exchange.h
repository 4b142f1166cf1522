#pragma once
// The server's side of one login: PLAIN (RFC 4616) or SCRAM (RFC 5802).

#include "sim/serve/security/credentials.h"

#include <array>
#include <utility>

namespace brokerscope::sim::security {

inline constexpr std::array<std::string_view, 3> mechanisms{"PLAIN", "SCRAM-SHA-256",
                                                            "SCRAM-SHA-512"};

class SaslExchange {
public:
    /// Pre: `mechanism` is one of `mechanisms`.
    SaslExchange(std::string mechanism, FindCredential find)
        : mechanism_(std::move(mechanism)), find_(std::move(find)) {}

    /// Returns the server's next token. Nothing: the login has failed.
    std::optional<std::string> step(std::string_view token);
    bool is_complete() const { return is_complete_; }
    const std::string& user() const { return user_; }
    std::size_t memory_bytes() const { return user_.size() + nonce_.size() + transcript_.size(); }
    /// Kafka's message to the client, which does not tell whether the user exists.
    std::string failure() const;

private:
    std::optional<std::string> plain(std::string_view token);
    std::optional<std::string> scram_first(std::string_view token);
    std::optional<std::string> scram_final(std::string_view token);
    Scram scram() const { return mechanism_.ends_with("512") ? Scram::sha_512 : Scram::sha_256; }

    std::string mechanism_;
    FindCredential find_;
    std::string user_;
    Credential credential_;
    std::string nonce_;
    std::string transcript_;  ///< the AuthMessage so far
    bool is_complete_ = false;
};

}  // namespace brokerscope::sim::security
