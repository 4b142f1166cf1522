#pragma once
// The member ID that a consumer chooses for itself (KIP-1082).

#include "core/base/random.h"
#include "core/base/types.h"

namespace brokerscope::core {

/// As Kafka's Uuid.randomUuid, which takes none whose text begins with a dash.
inline std::string draw_member_id(RandomStream& random) {
    while (true) {
        Uuid id;
        for (std::uint8_t& byte : id.bytes) byte = static_cast<std::uint8_t>(random.below(256));
        std::string text = to_string(id);
        if (text.front() != '-') return text;
    }
}

}  // namespace brokerscope::core
