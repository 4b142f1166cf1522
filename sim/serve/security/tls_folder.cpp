#include "sim/serve/security/tls_folder.h"

#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/serve/security/certificates.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <filesystem>

namespace brokerscope::sim::security {

namespace {

namespace fs = std::filesystem;

/// Without it, OpenSSL would ask on the terminal.
int no_password(char*, int, int, void*) { return -1; }

bool is_plain_name(const std::string& name) {
    return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
        return std::isalnum(c) != 0 || std::string_view("._-:@").contains(static_cast<char>(c));
    });
}

class TlsFolder {
public:
    explicit TlsFolder(const TlsRequest& request) : request_(request), folder_(request.folder) {}

    std::expected<std::shared_ptr<SSL_CTX>, std::string> open() {
        create_missing();
        auto context = error_.empty() ? load() : nullptr;
        ERR_clear_error();
        if (!error_.empty()) return std::unexpected(error_);
        return context;
    }

private:
    bool has(const std::string& name) const {
        std::error_code ignored;
        return fs::exists(folder_ / name, ignored);
    }
    bool require(bool condition, const std::string& error) {
        if (!condition && error_.empty()) error_ = error;
        return error_.empty();
    }

    Identity read(const std::string& stem) const {
        const Owned<BIO> key(BIO_new_file((folder_ / (stem + ".key")).string().c_str(), "r"));
        const Owned<BIO> certificate(
            BIO_new_file((folder_ / (stem + ".pem")).string().c_str(), "r"));
        return {
            Owned<EVP_PKEY>(key ? PEM_read_bio_PrivateKey(key.get(), nullptr, no_password, nullptr)
                                : nullptr),
            Owned<X509>(certificate
                            ? PEM_read_bio_X509(certificate.get(), nullptr, no_password, nullptr)
                            : nullptr)};
    }

    void write(const std::string& name, const std::string& content) {
        if (!require(!has(name), name + " has no certificate; add that, or remove the key")) return;
        WholeFile file((folder_ / name).string(), content.contains("PRIVATE KEY")
                                                      ? WholeFile::Access::owner_only
                                                      : WholeFile::Access::by_umask);
        file.write(core::as_bytes(content));
        if (const auto done = file.finish(); !done) error_ = done.error();
    }
    void write(const std::string& stem, const Identity& identity) {
        write(stem + ".key", to_pem(identity.key.get()));
        write(stem + ".pem", to_pem(identity.certificate.get()));
    }

    /// Clients that used these would neither trust the new authority nor be trusted by it.
    void retire_client_files() {
        std::vector<std::string> names;
        std::error_code error;
        for (const fs::directory_entry& entry : fs::directory_iterator(folder_, error))
            if (std::string name = entry.path().filename().string();
                name == "truststore.p12" || (name.starts_with("client-") && name.ends_with(".pem")))
                names.push_back(std::move(name));
        for (const std::string& name : names) {
            std::string old = name + ".old";
            while (has(old)) old += ".old";
            fs::rename(folder_ / name, folder_ / old, error);
            require(!error, name + " is from an earlier ca.pem; remove it");
        }
    }

    void create_missing() {
        if (!has("ca.pem") && !has("server.pem") && !has("server.key")) {
            if (!has("ca.key")) retire_client_files();
            write("ca", make_authority());
        }
        const Identity authority = read("ca");
        if (!require(authority.certificate != nullptr,
                     "ca.pem must be the PEM certificate that has signed server.pem"))
            return;
        const auto can_issue = [&](const std::string& name) {
            return !has(name) &&
                   require(authority.key && X509_check_private_key(authority.certificate.get(),
                                                                   authority.key.get()) == 1,
                           name +
                               " is missing, and creating it needs ca.key, the unencrypted key of "
                               "ca.pem");
        };
        std::set<std::string> hosts(request_.hosts.begin(), request_.hosts.end());
        hosts.insert({"localhost", "127.0.0.1", "::1", "host.docker.internal"});
        if (can_issue("server.pem")) write("server", issue(authority, "localhost", hosts));
        for (const std::string& name : request_.clients) {
            if (!can_issue("client-" + name + ".pem")) continue;
            const Identity client = issue(authority, name, {});
            write("client-" + name + ".pem",
                  to_pem(client.key.get()) + to_pem(client.certificate.get()));
        }
        if (!has("truststore.p12"))
            write("truststore.p12", trust_store_of(authority.certificate.get()));
    }

    std::shared_ptr<SSL_CTX> load() {
        std::shared_ptr<SSL_CTX> owned(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
        SSL_CTX* context = owned.get();
        must(context != nullptr);
        const Identity server = read("server");
        if (!require(
                server.certificate && SSL_CTX_use_certificate_chain_file(
                                          context, (folder_ / "server.pem").string().c_str()) == 1,
                "server.pem is not a usable PEM certificate"))
            return nullptr;
        require(server.key && SSL_CTX_use_PrivateKey(context, server.key.get()) == 1 &&
                    SSL_CTX_check_private_key(context) == 1,
                "server.key must be the unencrypted PEM key of server.pem");
        X509* certificate = server.certificate.get();
        const std::string renew = "remove it and server.key to get new ones";
        require(X509_cmp_current_time(X509_get0_notAfter(certificate)) > 0,
                "server.pem has expired; " + renew);
        for (const std::string& host : request_.hosts)
            require(
                X509_check_ip_asc(certificate, host.c_str(), 0) == 1 ||
                    X509_check_host(certificate, host.c_str(), 0, 0, nullptr) == 1,
                fmt::format("server.pem is not valid for {}; advertise a name that it has, or {}",
                            host, renew));
        require(SSL_CTX_load_verify_file(context, (folder_ / "ca.pem").string().c_str()) == 1,
                "ca.pem is damaged");
        SSL_CTX_set_client_CA_list(context,
                                   SSL_load_client_CA_file((folder_ / "ca.pem").string().c_str()));
        SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
        SSL_CTX_set_verify(
            context,
            SSL_VERIFY_PEER | (request_.clients.empty() ? 0 : SSL_VERIFY_FAIL_IF_NO_PEER_CERT),
            nullptr);
        // Without one, resuming a session fails when clients are verified.
        constexpr std::string_view session = "brokerscope";
        SSL_CTX_set_session_id_context(context, octets(session), session.size());
        return owned;
    }

    const TlsRequest& request_;
    fs::path folder_;
    std::string error_;  ///< the first
};

}  // namespace

std::expected<std::shared_ptr<ssl_ctx_st>, std::string> open_tls_folder(const TlsRequest& request) {
    for (const std::string& host : request.hosts)
        if (!is_plain_name(host)) return std::unexpected(host + " is not a host name");
    for (const std::string& name : request.clients)
        if (!is_plain_name(name) || name.size() > ub_common_name)
            return std::unexpected("--client-cert takes up to 64 letters, digits and ._-:@");
    std::error_code error;
    fs::create_directories(request.folder, error);
    if (error) return std::unexpected("cannot create this folder: " + error.message());
    // Parallel tests may start their servers with the same new folder.
    const platform::File lock = platform::File::lock_folder(request.folder, true);
    if (!lock && errno == EACCES) return std::unexpected("cannot open this folder");
    return TlsFolder(request).open();
}

}  // namespace brokerscope::sim::security
