#pragma once
// DeleteAcls: removes the ACLs that match any of several filters (KIP-140).

#include "core/protocol/message.h"
#include "core/protocol/security/acl_binding.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DeleteAclsRequest {
    static constexpr ApiKey api = ApiKey::delete_acls;
    using Response = struct DeleteAclsResponse;

    std::vector<AclFilter> filters;

    bool operator==(const DeleteAclsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.filters); }
};

struct DeleteAclsResponse {
    static constexpr ApiKey api = ApiKey::delete_acls;

    struct MatchingAcl {
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        AclBinding acl;

        bool operator==(const MatchingAcl&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message);
            AclBinding::describe(codec, self.acl);
        }
    };

    struct FilterResult {
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::vector<MatchingAcl> matching_acls;

        bool operator==(const FilterResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.matching_acls);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<FilterResult> filter_results;

    bool operator==(const DeleteAclsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.filter_results);
    }
};

}  // namespace brokerscope::core
