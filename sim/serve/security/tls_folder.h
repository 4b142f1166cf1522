#pragma once
// The folder of `--tls`.
//
//   ca.pem, ca.key, truststore.p12    the authority; its key is needed only to issue certificates
//   server.pem, server.key
//   client-NAME.pem                   a certificate with its key

#include "sim/serve/security/security.h"

#include <expected>
#include <vector>

namespace brokerscope::sim::security {

struct TlsRequest {
    std::string folder;
    std::vector<std::string> hosts;  ///< that the brokers advertise
    /// If there are any, every client needs a certificate.
    std::vector<std::string> clients;
};

/// Creates the files that are missing, and never overwrites one. With a new authority, the old
/// one's files get the ending `.old`. The error has the remedy.
std::expected<std::shared_ptr<ssl_ctx_st>, std::string> open_tls_folder(const TlsRequest& request);

}  // namespace brokerscope::sim::security
