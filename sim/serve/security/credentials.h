#pragma once
// SCRAM credentials, which also verify the passwords of PLAIN.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::security {

/// Numbered as in AlterUserScramCredentials.
enum class Scram : std::int8_t { sha_256 = 1, sha_512 = 2 };

// All strings here are bytes. RFC 5802 defines the terms, and OpenSSL computes them.
std::string random_bytes(std::size_t count);
std::string hash(Scram mechanism, std::string_view data);
std::string hmac(Scram mechanism, std::string_view key, std::string_view data);
std::string salt_password(Scram mechanism, std::string_view password, std::string_view salt,
                          std::int32_t iterations);
std::string stored_key_of(Scram mechanism, std::string_view salted_password);
/// In constant time.
bool are_equal(std::string_view a, std::string_view b);

struct Credential {
    std::string salt;
    std::int32_t iterations = 0;
    std::string stored_key;
    std::string server_key;
};
using FindCredential = std::function<std::optional<Credential>(const std::string& user, Scram)>;

/// Decides what the cluster stores in place of a salted password.
class Vault {
public:
    /// A recorded cluster gets a random handle, and the keys stay here. Any other gets the keys,
    /// so that its data folder has them.
    explicit Vault(bool is_recorded) : is_recorded_(is_recorded) {}

    std::string deposit(Scram mechanism, std::string_view salted_password);
    /// `stored` is a result of `deposit`.
    Credential open(std::string_view stored, std::string_view salt, std::int32_t iterations) const;

private:
    bool is_recorded_;
    std::map<std::string, std::string, std::less<>> keys_;
};

}  // namespace brokerscope::sim::security
