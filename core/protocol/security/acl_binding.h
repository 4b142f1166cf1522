#pragma once
// An ACL and a filter for ACLs, with the fields in the order that all messages and records share.
// The numbers are those of ResourceType, PatternType, AclOperation and AclPermissionType in Kafka.

#include "core/protocol/codec.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::core {

enum class ResourceType : std::int8_t {
    unknown,
    any,
    topic,
    group,
    cluster,
    transactional_id,
    delegation_token,
    user
};
/// In a filter, `match` selects every pattern that applies to a resource name.
enum class PatternType : std::int8_t { unknown, any, match, literal, prefixed };
enum class AclOperation : std::int8_t {
    unknown,
    any,
    all,
    read,
    write,
    create,
    remove,  ///< DELETE
    alter,
    describe,
    cluster_action,
    describe_configs,
    alter_configs,
    idempotent_write,
    create_tokens,
    describe_tokens,
    two_phase_commit
};
enum class AclPermission : std::int8_t { unknown, any, deny, allow };

/// The only name of the cluster resource.
inline constexpr std::string_view cluster_resource_name = "kafka-cluster";

struct AclBinding {
    auto operator<=>(const AclBinding&) const = default;

    WIRE_FIELDS(AclBinding,
        (ResourceType, resource_type, every, ResourceType::unknown)
        (std::string, resource_name)
        (PatternType, pattern_type, every, PatternType::literal)
        (std::string, principal)
        (std::string, host)
        (AclOperation, operation, every, AclOperation::unknown)
        (AclPermission, permission, every, AclPermission::unknown)
    )
};

/// Null and `any` match everything.
struct AclFilter {
    WIRE_FIELDS(AclFilter,
        (ResourceType, resource_type, every, ResourceType::any)
        (std::optional<std::string>, resource_name)
        (PatternType, pattern_type, every, PatternType::any)
        (std::optional<std::string>, principal)
        (std::optional<std::string>, host)
        (AclOperation, operation, every, AclOperation::any)
        (AclPermission, permission, every, AclPermission::any)
    )
};

}  // namespace brokerscope::core
