// CRC-32C from tables, eight bytes at a time, for WebAssembly, which has no instruction for it.

#include "core/base/crc32c.h"

#include <array>
#include <bit>
#include <cstring>

namespace brokerscope::core {

namespace {

/// `remainders[n][byte]` is the CRC of that byte followed by `n` zero bytes.
constexpr auto remainders = [] {
    constexpr std::uint32_t castagnoli = 0x82f63b78;
    std::array<std::array<std::uint32_t, 256>, 8> tables{};
    for (std::uint32_t byte = 0; byte < 256; ++byte) {
        std::uint32_t state = byte;
        for (auto& table : tables) {
            for (int bit = 0; bit < 8; ++bit) state = (state >> 1) ^ ((state & 1) * castagnoli);
            table[byte] = state;
        }
    }
    return tables;
}();

}  // namespace

std::uint32_t crc32c(BytesView bytes) {
    static_assert(std::endian::native == std::endian::little);
    std::uint32_t state = ~std::uint32_t{0};
    for (; bytes.size() >= 8; bytes = bytes.subspan(8)) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data(), 8);
        word ^= state;
        state = 0;
        for (std::size_t i = 0; i < 8; ++i)
            state ^= remainders[7 - i][static_cast<std::uint8_t>(word >> (8 * i))];
    }
    for (const std::byte byte : bytes)
        state = (state >> 8) ^ remainders[0][(state ^ static_cast<std::uint8_t>(byte)) & 0xff];
    return ~state;
}

}  // namespace brokerscope::core
