#pragma once
// DescribeAcls: lists the ACLs that match a filter (KIP-140).

#include "core/protocol/message.h"
#include "core/protocol/security/acl_binding.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeAclsRequest {
    static constexpr ApiKey api = ApiKey::describe_acls;
    using Response = struct DescribeAclsResponse;

    WIRE_FIELDS(DescribeAclsRequest,
        (AclFilter, filter, flattened)
    )
};

struct DescribeAclsResponse {
    static constexpr ApiKey api = ApiKey::describe_acls;

    struct Entry {
        WIRE_FIELDS(Entry,
            (std::string, principal)
            (std::string, host)
            (AclOperation, operation, every, AclOperation::unknown)
            (AclPermission, permission, every, AclPermission::unknown)
        )
    };

    struct Resource {
        WIRE_FIELDS(Resource,
            (ResourceType, resource_type, every, ResourceType::unknown)
            (std::string, resource_name)
            (PatternType, pattern_type, every, PatternType::literal)
            (std::vector<Entry>, acls)
        )
    };

    WIRE_FIELDS(DescribeAclsResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::vector<Resource>, resources)
    )
};

}  // namespace brokerscope::core
