#pragma once
// Creates keys and X.509 certificates for development.

#include "sim/serve/security/openssl.h"

#include <set>

namespace brokerscope::sim::security {

struct Identity {
    Owned<EVP_PKEY> key;
    Owned<X509> certificate;
};

Identity make_authority();
/// A server's certificate is for `hosts`, and a client's has none.
Identity issue(const Identity& authority, const std::string& name,
               const std::set<std::string>& hosts);

std::string to_pem(X509* certificate);
std::string to_pem(EVP_PKEY* key);
/// PKCS#12. Java opens it with any password, or none.
std::string trust_store_of(X509* certificate);
/// As Kafka names the principal: RFC 2253.
std::string subject_of(const X509* certificate);

}  // namespace brokerscope::sim::security
