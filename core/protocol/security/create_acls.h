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

    WIRE_FIELDS(CreateAclsRequest,
        (std::vector<AclBinding>, creations)
    )
};

struct CreateAclsResponse {
    static constexpr ApiKey api = ApiKey::create_acls;

    struct Result {
        WIRE_FIELDS(Result,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
        )
    };

    WIRE_FIELDS(CreateAclsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<Result>, results, FROM_REQUEST(creations))
    )
};

}  // namespace brokerscope::core
