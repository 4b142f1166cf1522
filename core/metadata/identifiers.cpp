#include "core/metadata/identifiers.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::core {

bool is_legal_topic_name(std::string_view name) {
    if (name.empty() || name.size() > 249 || name == "." || name == "..") return false;
    return std::all_of(name.begin(), name.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '.' || c == '_' || c == '-';
    });
}

Uuid draw_uuid(RandomStream& stream) {
    // Uuid.randomUuid draws again for reserved ids and for those whose text begins with '-'.
    for (int attempt = 0; attempt < 64; ++attempt) {
        const std::uint64_t high = stream.next();
        const std::uint64_t low = stream.next();
        Uuid id;
        for (std::size_t i = 0; i < 8; ++i) {
            id.bytes[i] = static_cast<std::uint8_t>(high >> (56 - 8 * i));
            id.bytes[8 + i] = static_cast<std::uint8_t>(low >> (56 - 8 * i));
        }
        if ((id.bytes[0] >> 2) != 62 && (high != 0 || low > 99)) return id;
    }
    UNREACHABLE("64 draws in a row gave an id that may not be used");
}

}  // namespace brokerscope::core
