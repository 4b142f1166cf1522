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
        std::string name;
        std::int8_t mechanism = 0;  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512

        bool operator==(const Deletion&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.mechanism);
        }
    };

    struct Upsertion {
        std::string name;
        std::int8_t mechanism = 0;  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
        std::int32_t iterations = 0;
        SharedBytes salt;
        SharedBytes salted_password;

        bool operator==(const Upsertion&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.mechanism);
            codec.field(self.iterations);
            codec.field(self.salt);
            codec.field(self.salted_password);
        }
    };

    std::vector<Deletion> deletions;
    std::vector<Upsertion> upsertions;

    bool operator==(const AlterUserScramCredentialsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.deletions);
        codec.field(self.upsertions);
    }
};

struct AlterUserScramCredentialsResponse {
    static constexpr ApiKey api = ApiKey::alter_user_scram_credentials;

    struct Result {
        std::string user;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;

        bool operator==(const Result&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.user);
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<Result> results;

    bool operator==(const AlterUserScramCredentialsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
