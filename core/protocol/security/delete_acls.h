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

    WIRE_FIELDS(DeleteAclsRequest,
        (std::vector<AclFilter>, filters)
    )
};

struct DeleteAclsResponse {
    static constexpr ApiKey api = ApiKey::delete_acls;

    struct MatchingAcl {
        WIRE_FIELDS(MatchingAcl,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (AclBinding, acl, flattened)
        )
    };

    struct FilterResult {
        WIRE_FIELDS(FilterResult,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::vector<MatchingAcl>, matching_acls)
        )
    };

    WIRE_FIELDS(DeleteAclsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<FilterResult>, filter_results, FROM_REQUEST(filters))
    )
};

}  // namespace brokerscope::core
