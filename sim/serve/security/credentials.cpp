#include "sim/serve/security/credentials.h"

#include "sim/serve/security/openssl.h"

#include <openssl/hmac.h>
#include <openssl/rand.h>

namespace brokerscope::sim::security {

namespace {

const EVP_MD* digest_of(Scram mechanism) {
    return mechanism == Scram::sha_512 ? EVP_sha512() : EVP_sha256();
}

std::string room_for(Scram mechanism) {
    std::string room;
    room.resize(static_cast<std::size_t>(EVP_MD_get_size(digest_of(mechanism))));
    return room;
}

int length(std::string_view text) { return static_cast<int>(text.size()); }

}  // namespace

std::string random_bytes(std::size_t count) {
    std::string bytes(count, ' ');
    must(RAND_bytes(room_in(bytes), length(bytes)) == 1);
    return bytes;
}

std::string hash(Scram mechanism, std::string_view data) {
    std::string out = room_for(mechanism);
    must(EVP_Digest(data.data(), data.size(), room_in(out), nullptr, digest_of(mechanism),
                    nullptr) == 1);
    return out;
}

std::string hmac(Scram mechanism, std::string_view key, std::string_view data) {
    std::string out = room_for(mechanism);
    must(HMAC(digest_of(mechanism), octets(key.empty() ? "" : key), length(key), octets(data),
              data.size(), room_in(out), nullptr) != nullptr);
    return out;
}

std::string salt_password(Scram mechanism, std::string_view password, std::string_view salt,
                          std::int32_t iterations) {
    std::string out = room_for(mechanism);
    must(PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), octets(salt),
                           length(salt), iterations, digest_of(mechanism), length(out),
                           room_in(out)) == 1);
    return out;
}

std::string stored_key_of(Scram mechanism, std::string_view salted_password) {
    return hash(mechanism, hmac(mechanism, salted_password, "Client Key"));
}

bool are_equal(std::string_view a, std::string_view b) {
    return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

std::string Vault::deposit(Scram mechanism, std::string_view salted_password) {
    std::string keys =
        stored_key_of(mechanism, salted_password) + hmac(mechanism, salted_password, "Server Key");
    if (!is_recorded_) return keys;
    return keys_.emplace(random_bytes(keys.size()), keys).first->first;
}

Credential Vault::open(std::string_view stored, std::string_view salt,
                       std::int32_t iterations) const {
    if (const auto keys = keys_.find(stored); keys != keys_.end()) stored = keys->second;
    const std::size_t half = stored.size() / 2;
    return {std::string(salt), iterations, std::string(stored.substr(0, half)),
            std::string(stored.substr(half))};
}

}  // namespace brokerscope::sim::security
