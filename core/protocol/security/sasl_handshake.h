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

    WIRE_FIELDS(SaslHandshakeRequest,
        (std::string, mechanism)
    )
};

struct SaslHandshakeResponse {
    static constexpr ApiKey api = ApiKey::sasl_handshake;

    WIRE_FIELDS(SaslHandshakeResponse,
        (ErrorCode, error_code)
        (std::vector<std::string>, mechanisms)
    )
};

}  // namespace brokerscope::core
