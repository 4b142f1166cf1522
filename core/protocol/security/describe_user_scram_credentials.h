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
        std::string name;

        bool operator==(const UserName&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.name); }
    };

    std::optional<std::vector<UserName>> users;  ///< null or empty: all

    bool operator==(const DescribeUserScramCredentialsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.users); }
};

struct DescribeUserScramCredentialsResponse {
    static constexpr ApiKey api = ApiKey::describe_user_scram_credentials;

    struct CredentialInfo {
        std::int8_t mechanism = 0;  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
        std::int32_t iterations = 0;

        bool operator==(const CredentialInfo&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.mechanism);
            codec.field(self.iterations);
        }
    };

    struct Result {
        std::string user;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::vector<CredentialInfo> credential_infos;

        bool operator==(const Result&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.user);
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.credential_infos);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::vector<Result> results;

    bool operator==(const DescribeUserScramCredentialsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
