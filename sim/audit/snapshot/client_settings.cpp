#include "sim/audit/snapshot/client_settings.h"

#include "sim/scenario/config_files/document.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/input_file.h"
#include "sim/serve/security/openssl.h"

#include <fmt/format.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>

#include <map>

namespace brokerscope::sim::snapshot {

namespace {

using security::Owned;
using Properties = std::map<std::string, std::string>;

struct Store {
    Owned<EVP_PKEY> key;
    std::vector<Owned<X509>> certificates;  ///< that of the key comes first
};

Owned<BIO> reader_of(const std::string& bytes) {
    return Owned<BIO>(BIO_new_mem_buf(bytes.data(), static_cast<int>(bytes.size())));
}

/// A PEM text in a properties file has spaces in place of its line ends.
std::string with_line_ends(std::string_view text) {
    std::string lines;
    for (bool is_label = false; !text.empty(); is_label = !is_label) {
        const std::string_view part = text.substr(0, text.find("-----"));
        lines += is_label ? fmt::format("-----{}-----\n", part)
                          : fmt::format("{}\n", fmt::join(config_files::tokens(part), "\n"));
        text.remove_prefix(std::min(text.size(), part.size() + 5));
    }
    return lines;
}

Store parse_store(const std::string& bytes, std::string password) {
    Store store;
    if (const Owned<PKCS12> bag(d2i_PKCS12_bio(reader_of(bytes).get(), nullptr)); bag) {
        EVP_PKEY* key = nullptr;
        X509* own = nullptr;
        STACK_OF(X509)* others = nullptr;
        PKCS12_parse(bag.get(), password.c_str(), &key, &own, &others);
        store.key.reset(key);
        if (own != nullptr) store.certificates.emplace_back(own);
        while (X509* other = sk_X509_shift(others)) store.certificates.emplace_back(other);
        sk_X509_free(others);
        return store;
    }
    store.key.reset(
        PEM_read_bio_PrivateKey(reader_of(bytes).get(), nullptr, nullptr, password.data()));
    const Owned<BIO> text = reader_of(bytes);
    while (X509* one = PEM_read_bio_X509(text.get(), nullptr, nullptr, password.data()))
        store.certificates.emplace_back(one);
    return store;
}

/// Joins the files and texts that `keys` give. The store is empty if none is set.
std::expected<Store, std::string> read_store(Properties& properties,
                                             std::initializer_list<std::string> keys,
                                             const std::string& password) {
    std::string bytes, last;
    for (const std::string& key : keys) {
        if (properties[key].empty()) continue;
        last = key;
        const auto part = key.ends_with(".location")
                              ? read_input_file(properties[key], config_files::config_size_max)
                              : with_line_ends(properties[key]);
        if (!part) return std::unexpected(key + ": " + part.error());
        bytes += *part + "\n";
    }
    if (bytes.starts_with("\xfe\xed\xfe\xed"))
        return std::unexpected(last +
                               ": JKS is not supported. Convert it with keytool -importkeystore "
                               "-deststoretype PKCS12.");
    Store store = parse_store(bytes, password);
    if (!last.empty() && store.certificates.empty())
        return std::unexpected(
            last +
            ": no certificate can be read. Check the password, and that it is PEM or PKCS#12.");
    return store;
}

std::expected<std::shared_ptr<SSL_CTX>, std::string> tls_context(Properties& properties) {
    std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
    const auto trusted = read_store(
        properties,
        {"ssl.truststore.location", "ssl.truststore.certificates", "ssl.ca.location", "ssl.ca.pem"},
        properties["ssl.truststore.password"]);
    if (!trusted) return std::unexpected(trusted.error());
    if (trusted->certificates.empty()) SSL_CTX_set_default_verify_paths(context.get());
    X509_STORE* anchors = SSL_CTX_get_cert_store(context.get());
    X509_STORE_set_flags(anchors,
                         X509_V_FLAG_PARTIAL_CHAIN);  // as in Java, any of them ends a chain
    for (const Owned<X509>& one : trusted->certificates) X509_STORE_add_cert(anchors, one.get());
    const auto own = read_store(
        properties,
        {"ssl.keystore.location", "ssl.keystore.certificate.chain", "ssl.keystore.key",
         "ssl.certificate.location", "ssl.key.location"},
        properties[properties["ssl.keystore.password"].empty() ? "ssl.key.password"
                                                               : "ssl.keystore.password"]);
    if (!own) return std::unexpected(own.error());
    if (own->certificates.empty()) return context;
    if (!own->key || SSL_CTX_use_cert_and_key(context.get(), own->certificates.front().get(),
                                              own->key.get(), nullptr, 1) != 1)
        return std::unexpected("the key store has no readable key for its certificate");
    for (std::size_t i = 1; i < own->certificates.size(); ++i)
        SSL_CTX_ctrl(context.get(), SSL_CTRL_CHAIN_CERT, 1, own->certificates[i].get());
    return context;
}

/// The `name="value"` options of a JAAS line.
Properties jaas_options(std::string_view line) {
    Properties options;
    for (std::size_t sign = line.find('='); sign != std::string_view::npos; sign = line.find('=')) {
        const std::vector<std::string_view> words =
            config_files::tokens(line.substr(0, sign), " \t\"'");
        std::string& value = options[std::string(words.empty() ? "" : words.back())];
        line = config_files::trim(line.substr(sign + 1));
        const bool is_quoted = line.starts_with('"') || line.starts_with('\'');
        const std::string_view ends = is_quoted ? line.substr(0, 1) : " ;";
        for (line.remove_prefix(is_quoted ? 1 : 0); !line.empty() && !ends.contains(line[0]);
             line.remove_prefix(1)) {
            if (line[0] == '\\' && line.size() > 1) line.remove_prefix(1);
            value += line[0];
        }
    }
    return options;
}

}  // namespace

std::expected<ClientSettings, std::string> read_client_settings(const std::string& path) {
    const auto bytes = read_input_start(path, config_files::config_size_max + 1);
    if (!bytes) return std::unexpected(bytes.error());
    const config_files::Document document(path, *bytes, "client.properties");
    if (document.error) return std::unexpected(document.error->message);
    Properties properties{{"security.protocol", "PLAINTEXT"},
                          {"ssl.endpoint.identification.algorithm", "https"}};
    for (const config_files::Entry& entry : document.all_entries())
        properties[entry.key] = config_files::trim(entry.value);
    const std::string protocol = config_files::uppercase(properties["security.protocol"]);
    if (!config_files::is_one_of(protocol, {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"}))
        return std::unexpected(
            "security.protocol: expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
    ClientSettings settings{.checks_host = !config_files::is_one_of(
                                properties["ssl.endpoint.identification.algorithm"], {"", "none"})};
    if (const auto ms = config_files::to_count(properties["request.timeout.ms"]))
        settings.timeout_seconds = 1 + (*ms / 1000);
    if (protocol.ends_with("SSL")) {
        const auto context = tls_context(properties);
        if (!context) return std::unexpected(context.error());
        settings.tls = *context;
    }
    if (!protocol.starts_with("SASL")) return settings;
    settings.mechanism =
        properties[properties["sasl.mechanism"].empty() ? "sasl.mechanisms" : "sasl.mechanism"];
    if (!config_files::is_one_of(settings.mechanism, {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}))
        return std::unexpected(
            "sasl.mechanism: only PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512 are supported. For "
            "another, audit the output of kafka-topics.sh --describe.");
    Properties login = jaas_options(properties["sasl.jaas.config"]);
    settings.user = login.contains("username") ? login["username"] : properties["sasl.username"];
    settings.password =
        login.contains("password") ? login["password"] : properties["sasl.password"];
    if (settings.user.empty())
        return std::unexpected("sasl.jaas.config: expected a username and a password");
    return settings;
}

}  // namespace brokerscope::sim::snapshot
