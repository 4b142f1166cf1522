// CRC-32C with the processor's own instruction, for the portable builds, which have no ISA-L.
// CMakeLists.txt names the two builtins.

#include "core/base/crc32c.h"

#include <cstring>

namespace brokerscope::core {

std::uint32_t crc32c(BytesView bytes) {
    std::uint32_t state = ~std::uint32_t{0};
    for (std::uint64_t word = 0; bytes.size() >= sizeof word; bytes = bytes.subspan(sizeof word)) {
        std::memcpy(&word, bytes.data(), sizeof word);
        state = static_cast<std::uint32_t>(CRC32C_WORD(state, word));
    }
    for (const std::byte byte : bytes) state = CRC32C_BYTE(state, static_cast<std::uint8_t>(byte));
    return ~state;
}

}  // namespace brokerscope::core
