#include "core/base/hash.h"

#include <bit>
#include <cstring>

namespace brokerscope::core {

namespace {
constexpr std::uint64_t secret_a = 0x2d358dccaa6c78a5ULL;
constexpr std::uint64_t secret_b = 0x8bb84b93962eacc9ULL;
constexpr std::uint64_t secret_c = 0x4b33a62ed433d4a3ULL;

/// Eight bytes at once: batches are hashed at every replica, so that this loop is a hot one.
std::uint64_t load_word(const std::byte* at) {
    std::uint64_t word = 0;
    std::memcpy(&word, at, sizeof word);
    if constexpr (std::endian::native == std::endian::big) word = __builtin_bswap64(word);
    return word;
}

/// At most eight bytes.
std::uint64_t load_little_endian(const std::byte* at, std::size_t count) {
    std::uint64_t word = 0;
    for (std::size_t i = 0; i < count; ++i)
        word |= std::to_integer<std::uint64_t>(at[i]) << (8 * i);
    return word;
}

/// `mix`. WebAssembly has no 128-bit product, and calling the compiler's routine for it is slow.
std::uint64_t mix_inline(std::uint64_t a, std::uint64_t b) {
    if constexpr (sizeof(void*) == 8) return mix(a, b);
    constexpr std::uint64_t half = 0xffff'ffff;
    const std::uint64_t first = (a >> 32) * (b & half) + ((a & half) * (b & half) >> 32);
    const std::uint64_t second = (a & half) * (b >> 32) + (first & half);
    return (a * b) ^ ((a >> 32) * (b >> 32) + (first >> 32) + (second >> 32));
}

/// Three strands that do not wait for each other: batches are long.
std::uint64_t mix_long(const std::byte*& at, std::size_t& left, std::uint64_t state) {
    std::uint64_t second = state;
    std::uint64_t third = state;
    for (; left > 48; at += 48, left -= 48) {
        state = mix_inline(load_word(at) ^ secret_b, load_word(at + 8) ^ state);
        second = mix_inline(load_word(at + 16) ^ secret_a, load_word(at + 24) ^ second);
        third = mix_inline(load_word(at + 32) ^ secret_c, load_word(at + 40) ^ third);
    }
    return state ^ second ^ third;
}
}  // namespace

std::uint64_t hash64(BytesView bytes, std::uint64_t seed) {
    std::uint64_t state = seed ^ mix(seed ^ secret_a, secret_b);
    const std::byte* at = bytes.data();
    std::size_t left = bytes.size();
    if (left > 48) state = mix_long(at, left, state);
    for (; left > 16; at += 16, left -= 16)
        state = mix(load_word(at) ^ secret_b, load_word(at + 8) ^ state);
    const std::size_t low = left < 8 ? left : 8;
    const std::uint64_t a = load_little_endian(at, low);
    const std::uint64_t b = left > 8 ? load_little_endian(at + 8, left - 8) : 0;
    state = mix(a ^ secret_b, b ^ state);
    return mix(state ^ secret_c, bytes.size() ^ secret_a);
}

}  // namespace brokerscope::core
