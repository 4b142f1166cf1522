#pragma once
// AlterUserScramCredentials: sets and deletes SCRAM credentials (KIP-554).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct AlterUserScramCredentialsRequest {
    static constexpr ApiKey api = ApiKey::alter_user_scram_credentials;
    using Response = struct AlterUserScramCredentialsResponse;

    struct Deletion {
        WIRE_FIELDS(Deletion,
            (std::string, name)
            (std::int8_t, mechanism)  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
        )
    };

    struct Upsertion {
        WIRE_FIELDS(Upsertion,
            (std::string, name)
            (std::int8_t, mechanism)  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
            (std::int32_t, iterations)
            (SharedBytes, salt)
            (SharedBytes, salted_password)
        )
    };

    WIRE_FIELDS(AlterUserScramCredentialsRequest,
        (std::vector<Deletion>, deletions)
        (std::vector<Upsertion>, upsertions)
    )
};

struct AlterUserScramCredentialsResponse {
    static constexpr ApiKey api = ApiKey::alter_user_scram_credentials;

    struct Result {
        WIRE_FIELDS(Result,
            (std::string, user, FROM_REQUEST(name))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    WIRE_FIELDS(AlterUserScramCredentialsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<Result>, results, FROM_REQUEST(deletions))
    )
};

}  // namespace brokerscope::core
