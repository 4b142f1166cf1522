#pragma once
// DescribeUserScramCredentials: lists the SCRAM mechanisms of users, without secrets (KIP-554).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeUserScramCredentialsRequest {
    static constexpr ApiKey api = ApiKey::describe_user_scram_credentials;
    using Response = struct DescribeUserScramCredentialsResponse;

    struct UserName {
        WIRE_FIELDS(UserName,
            (std::string, name)
        )
    };

    WIRE_FIELDS(DescribeUserScramCredentialsRequest,
        (std::optional<std::vector<UserName>>, users)  ///< null or empty: all
    )
};

struct DescribeUserScramCredentialsResponse {
    static constexpr ApiKey api = ApiKey::describe_user_scram_credentials;

    struct CredentialInfo {
        WIRE_FIELDS(CredentialInfo,
            (std::int8_t, mechanism)  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
            (std::int32_t, iterations)
        )
    };

    struct Result {
        WIRE_FIELDS(Result,
            (std::string, user)
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::vector<CredentialInfo>, credential_infos)
        )
    };

    WIRE_FIELDS(DescribeUserScramCredentialsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::vector<Result>, results)
    )
};

}  // namespace brokerscope::core
