#pragma once
// SaslAuthenticate: one step of a SASL exchange (KIP-152).

#include "core/protocol/message.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct SaslAuthenticateRequest {
    static constexpr ApiKey api = ApiKey::sasl_authenticate;
    using Response = struct SaslAuthenticateResponse;

    SharedBytes auth_bytes;

    bool operator==(const SaslAuthenticateRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.auth_bytes); }
};

struct SaslAuthenticateResponse {
    static constexpr ApiKey api = ApiKey::sasl_authenticate;

    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    SharedBytes auth_bytes;
    std::int64_t session_lifetime_ms = 0;  ///< 0: unlimited

    bool operator==(const SaslAuthenticateResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.auth_bytes);
        codec.field(self.session_lifetime_ms, since(1));
    }
};

}  // namespace brokerscope::core
