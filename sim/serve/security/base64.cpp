#include "sim/serve/security/base64.h"

#include "sim/serve/security/openssl.h"

namespace brokerscope::sim::security {

std::string to_base64(std::string_view bytes) {
    std::string text((bytes.size() + 2) / 3 * 4, ' ');
    EVP_EncodeBlock(room_in(text), octets(bytes), static_cast<int>(bytes.size()));
    return text;
}

std::optional<std::string> from_base64(std::string text) {
    constexpr std::string_view digits =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    text.erase(text.find_last_not_of('=') + 1);
    if (text.size() % 4 == 1 || text.find_first_not_of(digits) != std::string::npos)
        return std::nullopt;
    const std::size_t size = text.size() * 3 / 4;
    // OpenSSL reads only whole groups of four digits.
    text.append((4 - text.size() % 4) % 4, 'A');
    std::string bytes(text.size(), ' ');
    must(EVP_DecodeBlock(room_in(bytes), octets(text), static_cast<int>(text.size())) >= 0);
    bytes.resize(size);
    return bytes;
}

}  // namespace brokerscope::sim::security
