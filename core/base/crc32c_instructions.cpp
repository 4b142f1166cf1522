// CRC-32C with the processor's own instruction, for the portable builds, which have no ISA-L.

#include "core/base/crc32c.h"

#include <cstring>

namespace brokerscope::core {

namespace {

#ifdef __aarch64__
std::uint32_t add_word(std::uint32_t state, std::uint64_t word) {
    return __builtin_arm_crc32cd(state, word);
}
std::uint32_t add_byte(std::uint32_t state, std::uint8_t byte) {
    return __builtin_arm_crc32cb(state, byte);
}
#else
std::uint32_t add_word(std::uint32_t state, std::uint64_t word) {
    return static_cast<std::uint32_t>(__builtin_ia32_crc32di(state, word));
}
std::uint32_t add_byte(std::uint32_t state, std::uint8_t byte) {
    return __builtin_ia32_crc32qi(state, byte);
}
#endif

}  // namespace

std::uint32_t crc32c(BytesView bytes) {
    std::uint32_t state = ~std::uint32_t{0};
    for (std::uint64_t word = 0; bytes.size() >= sizeof word; bytes = bytes.subspan(sizeof word)) {
        std::memcpy(&word, bytes.data(), sizeof word);
        state = add_word(state, word);
    }
    for (const std::byte byte : bytes) state = add_byte(state, static_cast<std::uint8_t>(byte));
    return ~state;
}

}  // namespace brokerscope::core
