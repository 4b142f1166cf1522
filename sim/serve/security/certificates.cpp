#include "sim/serve/security/certificates.h"

#include "sim/serve/security/credentials.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cstring>
#include <vector>

namespace brokerscope::sim::security {

namespace {

/// Apple's systems accept no server certificate that is valid for longer.
constexpr int leaf_days = 820;
constexpr int authority_days = 3650;

using Extensions = std::vector<std::pair<int, std::string>>;

Identity sign(const Identity* issuer, const std::string& name, Extensions extensions) {
    Identity own{Owned<EVP_PKEY>(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256")),
                 Owned<X509>(X509_new())};
    X509* certificate = own.certificate.get();
    must(own.key && own.certificate);
    const Identity& signer = issuer != nullptr ? *issuer : own;
    std::uint64_t serial = 0;
    std::memcpy(&serial, random_bytes(sizeof serial).data(), sizeof serial);
    X509_set_version(certificate, X509_VERSION_3);
    ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial | 1);
    X509_time_adj_ex(X509_getm_notBefore(certificate), -1, 0, nullptr);
    X509_time_adj_ex(X509_getm_notAfter(certificate),
                     issuer != nullptr ? leaf_days : authority_days, 0, nullptr);
    X509_set_pubkey(certificate, own.key.get());
    must(X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate), "CN", MBSTRING_UTF8,
                                    octets(name), -1, -1, 0) == 1);
    X509_set_issuer_name(certificate, X509_get_subject_name(signer.certificate.get()));

    // Strict verification, as in Python 3.13, requires both.
    extensions.emplace_back(NID_subject_key_identifier, "hash");
    if (issuer != nullptr) extensions.emplace_back(NID_authority_key_identifier, "keyid,issuer");
    X509V3_CTX context{};
    X509V3_set_ctx(&context, signer.certificate.get(), certificate, nullptr, nullptr, 0);
    for (const auto& [id, value] : extensions) {
        const Owned<X509_EXTENSION> extension(
            X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str()));
        must(extension && X509_add_ext(certificate, extension.get(), -1) == 1);
    }
    must(X509_sign(certificate, signer.key.get(), nullptr) > 0);
    return own;
}

bool is_address(const std::string& host) {
    ASN1_OCTET_STRING* address = a2i_IPADDRESS(host.c_str());
    const bool is_valid = address != nullptr;
    ASN1_OCTET_STRING_free(address);
    return is_valid;
}

}  // namespace

Identity make_authority() {
    return sign(
        nullptr, "Brokerscope development CA",
        {{NID_basic_constraints, "critical,CA:TRUE"}, {NID_key_usage, "critical,keyCertSign"}});
}

Identity issue(const Identity& authority, const std::string& name,
               const std::set<std::string>& hosts) {
    Extensions extensions{{NID_key_usage, "critical,digitalSignature"},
                          {NID_ext_key_usage, hosts.empty() ? "clientAuth" : "serverAuth"}};
    std::string names;
    for (const std::string& host : hosts) names += (is_address(host) ? ",IP:" : ",DNS:") + host;
    if (!names.empty()) extensions.emplace_back(NID_subject_alt_name, names.substr(1));
    return sign(&authority, name, std::move(extensions));
}

std::string to_pem(X509* certificate) {
    return written_by([&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

std::string to_pem(EVP_PKEY* key) {
    return written_by([&](BIO* out) {
        return PEM_write_bio_PrivateKey(out, key, nullptr, nullptr, 0, nullptr, nullptr);
    });
}

std::string trust_store_of(X509* certificate) {
    // Java trusts only a certificate with this attribute (PKCS12KeyStore, TrustedKeyUsage).
    constexpr const char* trusted_usage = "2.16.840.1.113894.746875.1.1";
    const auto* any_usage =
        reinterpret_cast<const unsigned char*>(OBJ_nid2obj(NID_anyExtendedKeyUsage));
    STACK_OF(PKCS12_SAFEBAG)* bags = nullptr;
    STACK_OF(PKCS7)* safes = nullptr;
    PKCS12_SAFEBAG* bag = PKCS12_add_cert(&bags, certificate);
    must(bag != nullptr && PKCS12_add_friendlyname_asc(bag, "brokerscope", -1) == 1 &&
         PKCS12_add1_attr_by_txt(bag, trusted_usage, V_ASN1_OBJECT, any_usage, -1) == 1 &&
         PKCS12_add_safe(&safes, bags, -1, 0, nullptr) == 1);
    const Owned<PKCS12> store(PKCS12_add_safes(safes, 0));
    sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
    sk_PKCS7_pop_free(safes, PKCS7_free);
    return written_by([&](BIO* out) { return i2d_PKCS12_bio(out, store.get()); });
}

std::string subject_of(const X509* certificate) {
    return written_by([&](BIO* out) {
        return X509_NAME_print_ex(out, X509_get_subject_name(certificate), 0,
                                  XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB);
    });
}

}  // namespace brokerscope::sim::security
