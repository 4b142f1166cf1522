#pragma once
// CreateAcls: adds ACLs (KIP-140). The results are in the order of the request.

#include "core/protocol/message.h"
#include "core/protocol/security/acl_binding.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct CreateAclsRequest {
    static constexpr ApiKey api = ApiKey::create_acls;
    using Response = struct CreateAclsResponse;

    std::vector<AclBinding> creations;

    bool operator==(const CreateAclsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.creations); }
};

struct CreateAclsResponse {
    static constexpr ApiKey api = ApiKey::create_acls;

    struct Result {
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;

        bool operator==(const Result&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<Result> results;

    bool operator==(const CreateAclsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
