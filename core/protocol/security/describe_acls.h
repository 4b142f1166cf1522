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

    AclFilter filter;

    bool operator==(const DescribeAclsRequest&) const = default;
    static void describe(auto& codec, auto& self) { AclFilter::describe(codec, self.filter); }
};

struct DescribeAclsResponse {
    static constexpr ApiKey api = ApiKey::describe_acls;

    struct Entry {
        std::string principal;
        std::string host;
        AclOperation operation = AclOperation::unknown;
        AclPermission permission = AclPermission::unknown;

        bool operator==(const Entry&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.principal);
            codec.field(self.host);
            codec.field(self.operation);
            codec.field(self.permission);
        }
    };

    struct Resource {
        ResourceType resource_type = ResourceType::unknown;
        std::string resource_name;
        PatternType pattern_type = PatternType::literal;
        std::vector<Entry> acls;

        bool operator==(const Resource&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.resource_type);
            codec.field(self.resource_name);
            codec.field(self.pattern_type);
            codec.field(self.acls);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::vector<Resource> resources;

    bool operator==(const DescribeAclsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.resources);
    }
};

}  // namespace brokerscope::core
