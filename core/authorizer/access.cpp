#include "core/authorizer/access.h"

#include "core/base/assert.h"
#include "core/metadata/acls.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

namespace brokerscope::core {

namespace {

bool implies(AclOperation allowed, AclOperation wanted) {
    if (wanted == AclOperation::describe_configs) return allowed == AclOperation::alter_configs;
    return wanted == AclOperation::describe &&
           (allowed == AclOperation::read || allowed == AclOperation::write ||
            allowed == AclOperation::remove || allowed == AclOperation::alter);
}

/// Whether `denial` covers every name that `grant` covers.
bool cancels(const AclBinding& denial, const AclBinding& grant) {
    const auto is_wildcard = [](const AclBinding& acl) {
        return acl.pattern_type == PatternType::literal && acl.resource_name == "*";
    };
    if (is_wildcard(denial) || is_wildcard(grant)) return is_wildcard(denial);
    return acl_covers(denial, grant.resource_name) &&
           (denial.pattern_type == PatternType::prefixed ||
            grant.pattern_type == PatternType::literal);
}

}  // namespace

bool is_unrestricted(const BrokerConfig& config, const PeerIdentity& peer) {
    return !config.has_authorizer || peer.is_trusted ||
           std::ranges::count(config.super_users, peer.principal) > 0;
}

Access::Access(const MetadataImage& image, const BrokerConfig& config, PeerIdentity peer,
               const DenialLog* log)
    : image_(&image),
      peer_(std::move(peer)),
      allows_without_acl_(config.allow_everyone_if_no_acl_found),
      log_(log) {
    ASSERT(!is_unrestricted(config, peer_));
}

bool Access::applies(const AclBinding& acl, AclOperation operation) const {
    return (acl.principal == peer_.principal || acl.principal == "User:*") &&
           (acl.host == peer_.host || acl.host == "*") &&
           (acl.operation == operation || acl.operation == AclOperation::all ||
            (acl.permission == AclPermission::allow && implies(acl.operation, operation)));
}

bool Access::allows(AclOperation operation, ResourceType type, std::string_view name) const {
    if (decide(operation, type, name)) return true;
    denial_ = Denial{operation, type, std::string(name)};
    return false;
}

void Access::log_denial() const {
    // As kafka-acls.sh spells them, in the order of their codes.
    constexpr auto operations = std::to_array<std::string_view>(
        {"Unknown", "Any", "All", "Read", "Write", "Create", "Delete", "Alter", "Describe",
         "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite", "CreateTokens",
         "DescribeTokens", "TwoPhaseCommit"});
    constexpr auto types =
        std::to_array<std::string_view>({"Unknown", "Any", "Topic", "Group", "Cluster",
                                         "TransactionalId", "DelegationToken", "User"});
    const std::optional<Denial> denial = std::exchange(denial_, std::nullopt);
    if (!denial || log_ == nullptr || !*log_) return;
    (*log_)(fmt::format("denied {} on {}:{} to {} from {}",
                        operations.at(static_cast<std::size_t>(denial->operation)),
                        types.at(static_cast<std::size_t>(denial->type)), denial->name,
                        peer_.principal, peer_.host));
}

bool Access::decide(AclOperation operation, ResourceType type, std::string_view name) const {
    ASSERT(operation > AclOperation::all, "a request needs one specific operation");
    bool is_covered = false;
    bool is_allowed = false;
    for (const auto& [acl, id] : image_->acls()) {
        if (acl.resource_type != type || !acl_covers(acl, name)) continue;
        is_covered = true;
        if (!applies(acl, operation)) continue;
        if (acl.permission == AclPermission::deny) return false;
        is_allowed = true;
    }
    return is_covered ? is_allowed : allows_without_acl_;
}

bool Access::allows_on_any(AclOperation operation, ResourceType type) const {
    // Kafka tries this name first, which is how allow.everyone.if.no.acl.found takes effect.
    if (decide(operation, type, "hardcode")) return true;
    denial_ = Denial{operation, type, "*"};
    std::vector<const AclBinding*> grants;
    std::vector<const AclBinding*> denials;
    for (const auto& [acl, id] : image_->acls())
        if (acl.resource_type == type && applies(acl, operation))
            (acl.permission == AclPermission::allow ? grants : denials).push_back(&acl);
    return std::ranges::any_of(grants, [&](const AclBinding* grant) {
        return std::ranges::none_of(
            denials, [&](const AclBinding* denial) { return cancels(*denial, *grant); });
    });
}

void Access::narrow(std::int32_t& operations, ResourceType type, std::string_view name) const {
    if (operations == INT32_MIN) return;
    auto bits = static_cast<std::uint32_t>(operations);
    if (type == ResourceType::cluster && !allows_on_cluster(AclOperation::describe)) bits = 0;
    for (unsigned code = 0; (bits >> code) != 0; ++code)
        if (const std::uint32_t bit = 1U << code;
            (bits & bit) != 0 && !decide(static_cast<AclOperation>(code), type, name))
            bits &= ~bit;
    operations = static_cast<std::int32_t>(bits);
}

}  // namespace brokerscope::core
