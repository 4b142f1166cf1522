#pragma once
// SaslHandshake: chooses a SASL mechanism (KIP-43). After version 0, the tokens follow as bare
// frames. After version 1, they follow in SaslAuthenticate requests.

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct SaslHandshakeRequest {
    static constexpr ApiKey api = ApiKey::sasl_handshake;
    using Response = struct SaslHandshakeResponse;

    std::string mechanism;

    bool operator==(const SaslHandshakeRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.mechanism); }
};

struct SaslHandshakeResponse {
    static constexpr ApiKey api = ApiKey::sasl_handshake;

    ErrorCode error_code = ErrorCode::none;
    std::vector<std::string> mechanisms;

    bool operator==(const SaslHandshakeResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.mechanisms);
    }
};

}  // namespace brokerscope::core
