#pragma once
// Ownership and byte strings for OpenSSL's C interface.

#include "core/base/assert.h"

#include <openssl/pkcs12.h>
#include <openssl/x509.h>

#include <memory>
#include <string>
#include <string_view>

namespace brokerscope::sim::security {

struct Free {
    void operator()(BIO* one) const { BIO_free(one); }
    void operator()(EVP_PKEY* one) const { EVP_PKEY_free(one); }
    void operator()(X509* one) const { X509_free(one); }
    void operator()(X509_EXTENSION* one) const { X509_EXTENSION_free(one); }
    void operator()(PKCS12* one) const { PKCS12_free(one); }
};
template <class T>
using Owned = std::unique_ptr<T, Free>;

/// For calls that fail only without memory.
inline void must(bool is_done) { ASSERT(is_done, "OpenSSL failed"); }

inline const unsigned char* octets(std::string_view text) {
    return reinterpret_cast<const unsigned char*>(text.data());
}
inline unsigned char* room_in(std::string& text) {
    return reinterpret_cast<unsigned char*>(text.data());
}

/// What `write` puts into a BIO.
std::string written_by(const auto& write) {
    const Owned<BIO> memory(BIO_new(BIO_s_mem()));
    must(memory && write(memory.get()) >= 0);
    std::string text(BIO_ctrl_pending(memory.get()), ' ');
    BIO_read(memory.get(), text.data(), static_cast<int>(text.size()));
    return text;
}

}  // namespace brokerscope::sim::security
