#pragma once
// How to connect to a live cluster.

#include <openssl/types.h>

#include <cstdint>
#include <expected>
#include <memory>
#include <string>

namespace brokerscope::sim::snapshot {

struct ClientSettings {
    std::shared_ptr<SSL_CTX> tls;  ///< null: none
    bool checks_host = true;
    std::string mechanism;  ///< of SASL; empty: none
    std::string user, password;
    std::int64_t timeout_seconds = 15;
};

/// `path` is a file for Kafka's `--command-config`, or librdkafka's properties. An error quotes no
/// secret.
std::expected<ClientSettings, std::string> read_client_settings(const std::string& path);

}  // namespace brokerscope::sim::snapshot
