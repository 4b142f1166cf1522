#pragma once
// SaslAuthenticate: one step of a SASL exchange (KIP-152).

#include "core/protocol/message.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct SaslAuthenticateRequest {
    static constexpr ApiKey api = ApiKey::sasl_authenticate;
    using Response = struct SaslAuthenticateResponse;

    WIRE_FIELDS(SaslAuthenticateRequest,
        (SharedBytes, auth_bytes)
    )
};

struct SaslAuthenticateResponse {
    static constexpr ApiKey api = ApiKey::sasl_authenticate;

    WIRE_FIELDS(SaslAuthenticateResponse,
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (SharedBytes, auth_bytes)
        (std::int64_t, session_lifetime_ms, since(1))  ///< 0: unlimited
    )
};

}  // namespace brokerscope::core
