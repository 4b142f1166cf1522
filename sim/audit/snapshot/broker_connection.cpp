#include "sim/audit/snapshot/broker_connection.h"

#include "core/protocol/security/sasl_authenticate.h"
#include "core/protocol/security/sasl_handshake.h"
#include "sim/scenario/config_files/text.h"
#include "sim/serve/security/base64.h"
#include "sim/serve/security/credentials.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <ctime>
#include <system_error>

namespace brokerscope::sim::snapshot {

BrokerConnection::BrokerConnection(const std::string& address, ClientSettings settings,
                                   std::function<bool()> go_on)
    : settings_(std::move(settings)), go_on_(std::move(go_on)) {
    connect(address);
    // The first version with features. Kafka has it since 2.4.
    versions_.api_keys = {{core::ApiKey::api_versions, 3, 3}};
    versions_ =
        ask(core::ApiVersionsRequest{"brokerscope", "1"}).value_or(core::ApiVersionsResponse{});
    if (versions_.error_code != core::ErrorCode::none) fail("it is older than Kafka 2.4");
    if (!settings_.mechanism.empty()) log_in();
}

void BrokerConnection::connect(const std::string& address) {
    BIO* chain = BIO_new_connect(address.c_str());
    const std::size_t colon = address.rfind(':');
    if (chain == nullptr || colon == std::string::npos ||
        !config_files::to_count(address.substr(colon + 1)) || colon == 0) {
        BIO_free(chain);
        return fail("expected HOST:PORT");
    }
    BIO_set_nbio(chain, 1);
    SSL* tls = nullptr;
    if (settings_.tls) {
        std::string host =
            address.starts_with('[') ? address.substr(1, colon - 2) : address.substr(0, colon);
        chain = BIO_push(BIO_new_ssl(settings_.tls.get(), 1), chain);
        BIO_ctrl(chain, BIO_C_GET_SSL, 0, static_cast<void*>(&tls));
        if (!host.contains(':'))
            SSL_ctrl(tls, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data());
        if (settings_.checks_host && SSL_set1_host(tls, host.c_str()) != 1)
            fail("invalid host name");
    }
    stream_.reset(chain, BIO_free_all);
    finish([&] { return BIO_do_connect(chain); });
    if (tls != nullptr && SSL_get_verify_result(tls) != X509_V_OK)
        error_ = fmt::format("its certificate is not trusted ({}); check ssl.truststore.location",
                             X509_verify_cert_error_string(SSL_get_verify_result(tls)));
}

std::size_t BrokerConnection::finish(const std::function<long()>& call) {
    const std::time_t deadline = std::time(nullptr) + settings_.timeout_seconds;
    while (error_.empty()) {
        ERR_clear_error();
        if (const long done = call(); done > 0) return static_cast<std::size_t>(done);
        if (!BIO_should_retry(stream_.get())) {
            const unsigned long code = ERR_get_error();
            const char* data = ERR_reason_error_string(code);
            fail(fmt::format("{}. Check the address, and security.protocol in --command-config.",
                             ERR_SYSTEM_ERROR(code)
                                 ? std::generic_category().message(ERR_GET_REASON(code))
                             : ERR_GET_LIB(code) == ERR_LIB_BIO ? "cannot connect"
                             : data != nullptr                  ? data
                                                                : "it closed the connection"));
        } else if (!go_on_() || std::time(nullptr) > deadline) {
            fail("it did not respond in time (request.timeout.ms)");
        } else {
            BIO_wait(stream_.get(), std::time(nullptr) + 1, 10);
        }
    }
    return 0;
}

std::optional<std::int16_t> BrokerConnection::version_of(core::ApiKey api) const {
    for (const auto& offered : versions_.api_keys) {
        const std::int16_t version = std::min(offered.max_version, core::api_of(api).version_max);
        if (offered.api_key == api && version >= offered.min_version &&
            core::api_of(api).has(version))
            return version;
    }
    return std::nullopt;
}

core::Bytes BrokerConnection::receive(std::size_t size) {
    core::Bytes bytes(size);
    for (std::size_t done = 0; done < size && error_.empty();)
        done += finish(
            [&] { return BIO_read(stream_.get(), &bytes[done], static_cast<int>(size - done)); });
    return bytes;
}

core::SharedBytes BrokerConnection::exchange(core::Bytes request) {
    constexpr std::uint32_t response_max = 256 << 20;
    request.insert(request.begin(), 4, std::byte{});
    core::store_big_endian(request.data(), static_cast<std::int32_t>(request.size() - 4));
    for (std::size_t done = 0; done < request.size() && error_.empty();)
        done += finish([&] {
            return BIO_write(stream_.get(), &request[done],
                             static_cast<int>(request.size() - done));
        });
    const auto size = core::load_big_endian<std::uint32_t>(receive(4).data());
    if (size > response_max)
        fail(
            "its response is not Kafka's. Check the port, and security.protocol in "
            "--command-config.");
    return core::SharedBytes(receive(error_.empty() ? size : 0));
}

std::string BrokerConnection::send_token(const std::string& token) {
    const auto response =
        ask(core::SaslAuthenticateRequest{core::SharedBytes(core::to_bytes(token))});
    if (response && response->error_code == core::ErrorCode::none)
        return std::string(core::as_text(response->auth_bytes.view()));
    fail("the login was rejected. Check the user and the password.");
    return {};
}

/// RFC 4616 and RFC 5802
void BrokerConnection::log_in() {
    using namespace security;
    const auto handshake = ask(core::SaslHandshakeRequest{settings_.mechanism});
    if (!handshake || handshake->error_code != core::ErrorCode::none)
        return fail("this listener does not offer " + settings_.mechanism);
    if (settings_.mechanism == "PLAIN") {
        send_token('\0' + settings_.user + '\0' + settings_.password);
        return;
    }
    const Scram scram = settings_.mechanism.ends_with("256") ? Scram::sha_256 : Scram::sha_512;
    const std::string nonce = "r=" + to_base64(random_bytes(18));
    std::string first = "n=";
    for (const char c : settings_.user)
        first += c == ',' ? "=2C" : c == '=' ? "=3D" : std::string(1, c);
    first += "," + nonce;
    const std::string challenge = send_token("n,," + first);
    const std::vector<std::string_view> parts = config_files::split(challenge, ',');
    const bool is_whole = parts.size() >= 3 && parts[0].starts_with(nonce) &&
                          parts[1].starts_with("s=") && parts[2].starts_with("i=");
    const std::int32_t iterations =
        is_whole ? config_files::to_count(parts[2].substr(2)).value_or(0) : 0;
    if (iterations < 4096 || iterations > 1'000'000) return fail("its SCRAM challenge is invalid");
    const std::string salted =
        salt_password(scram, settings_.password,
                      from_base64(std::string(parts[1].substr(2))).value_or(""), iterations);
    const std::string last = fmt::format("c=biws,{}", parts[0]);
    const std::string transcript = fmt::format("{},{},{}", first, challenge, last);
    std::string proof = hmac(scram, salted, "Client Key");
    std::ranges::transform(proof, hmac(scram, stored_key_of(scram, salted), transcript),
                           proof.begin(), std::bit_xor<char>());
    if (!are_equal(send_token(last + ",p=" + to_base64(proof)),
                   "v=" + to_base64(hmac(scram, hmac(scram, salted, "Server Key"), transcript))))
        fail("it could not prove that it knows the password");
}

}  // namespace brokerscope::sim::snapshot
