// CRC-32C from tables, 16 bytes at a time, for WebAssembly, which has no instruction for it.

#include "core/base/crc32c.h"

#include <array>
#include <bit>
#include <cstring>

namespace brokerscope::core {

namespace {

/// `remainders[n][byte]` is the CRC of that byte followed by `n` zero bytes.
constexpr auto remainders = [] {
    constexpr std::uint32_t castagnoli = 0x82f63b78;
    std::array<std::array<std::uint32_t, 256>, 16> tables{};
    for (std::uint32_t byte = 0; byte < 256; ++byte) {
        std::uint32_t state = byte;
        for (auto& table : tables) {
            for (int bit = 0; bit < 8; ++bit) state = (state >> 1) ^ ((state & 1) * castagnoli);
            table[byte] = state;
        }
    }
    return tables;
}();

/// The CRC of four bytes followed by `zeros` zero bytes.
constexpr std::uint32_t fold(std::uint32_t word, std::size_t zeros) {
    return (remainders[zeros + 3][word & 0xff] ^ remainders[zeros + 2][(word >> 8) & 0xff]) ^
           (remainders[zeros + 1][(word >> 16) & 0xff] ^ remainders[zeros][word >> 24]);
}

}  // namespace

std::uint32_t crc32c(BytesView bytes) {
    static_assert(std::endian::native == std::endian::little);
    std::uint32_t state = ~std::uint32_t{0};
    for (; bytes.size() >= 16; bytes = bytes.subspan(16)) {
        std::array<std::uint32_t, 4> words{};
        std::memcpy(words.data(), bytes.data(), 16);
        // Only the last term depends on the previous round.
        state = (fold(words[3], 0) ^ fold(words[2], 4) ^ fold(words[1], 8)) ^
                fold(words[0] ^ state, 12);
    }
    for (const std::byte byte : bytes)
        state = (state >> 8) ^ remainders[0][(state ^ static_cast<std::uint8_t>(byte)) & 0xff];
    return ~state;
}

}  // namespace brokerscope::core
