#include "sim/serve/security/sasl_exchange.h"

#include "core/base/strings.h"
#include "sim/serve/security/base64.h"
#include "sim/serve/security/openssl.h"

#include <fmt/format.h>

#include <vector>

namespace brokerscope::sim::security {

namespace {

std::vector<std::string> split(std::string_view text, char separator) {
    const std::vector<std::string_view> parts = core::split(text, separator);
    return {parts.begin(), parts.end()};
}

std::string unescaped(std::string name) {
    for (std::size_t at = name.find('='); at != std::string::npos; at = name.find('=', at + 1))
        if (const std::string code = name.substr(at, 3); code == "=2C" || code == "=3D")
            name.replace(at, 3, code == "=2C" ? "," : "=");
    return name;
}

}  // namespace

std::optional<std::string> SaslExchange::step(std::string_view token) {
    ASSERT(!is_complete_);
    if (mechanism_ == "PLAIN") return plain(token);
    return nonce_.empty() ? scram_first(token) : scram_final(token);
}

std::string SaslExchange::failure() const {
    if (mechanism_ == "PLAIN") return "Authentication failed: Invalid username or password";
    return "Authentication failed during authentication due to invalid credentials with SASL "
           "mechanism " +
           mechanism_;
}

std::optional<std::string> SaslExchange::plain(std::string_view token) {
    const std::vector<std::string> parts = split(token, '\0');
    if (parts.size() != 3 || (!parts[0].empty() && parts[0] != parts[1])) return std::nullopt;
    user_ = parts[1];
    for (const Scram kind : {Scram::sha_256, Scram::sha_512}) {
        const auto known = find_(user_, kind);
        is_complete_ =
            known && are_equal(known->stored_key,
                               stored_key_of(kind, salt_password(kind, parts[2], known->salt,
                                                                 known->iterations)));
        if (is_complete_) return "";
    }
    return std::nullopt;
}

std::optional<std::string> SaslExchange::scram_first(std::string_view token) {
    const std::vector<std::string> parts = split(token, ',');
    if (parts.size() < 4 || parts[0] != "n" || !parts[2].starts_with("n=") ||
        !parts[3].starts_with("r=") || (!parts[1].empty() && parts[1] != "a=" + parts[2].substr(2)))
        return std::nullopt;
    user_ = unescaped(parts[2].substr(2));
    const auto known = find_(user_, scram());
    if (!known) return std::nullopt;
    credential_ = *known;
    nonce_ = parts[3].substr(2) + to_base64(random_bytes(18));
    std::string challenge =
        fmt::format("r={},s={},i={}", nonce_, to_base64(known->salt), known->iterations);
    transcript_ = fmt::format("{},{},", token.substr(parts[1].size() + 3), challenge);
    return challenge;
}

std::optional<std::string> SaslExchange::scram_final(std::string_view token) {
    const std::vector<std::string> parts = split(token, ',');
    // librdkafka before 2.6.1 repeats its own part of the nonce.
    if (parts.size() < 3 || !parts[1].ends_with(nonce_) || !parts.back().starts_with("p="))
        return std::nullopt;
    transcript_ += token.substr(0, token.rfind(','));
    const std::string signature = hmac(scram(), credential_.stored_key, transcript_);
    std::string key = from_base64(parts.back().substr(2)).value_or("");
    if (key.size() != signature.size()) key.clear();
    for (std::size_t i = 0; i < key.size(); ++i) key[i] = static_cast<char>(key[i] ^ signature[i]);
    is_complete_ = are_equal(hash(scram(), key), credential_.stored_key);
    if (!is_complete_) return std::nullopt;
    return "v=" + to_base64(hmac(scram(), credential_.server_key, transcript_));
}

}  // namespace brokerscope::sim::security
