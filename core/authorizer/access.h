#pragma once
// What the ACLs allow one peer to do (StandardAuthorizerData.java).
//
// A matching DENY wins over any ALLOW. A resource that no ACL covers, for any principal, is open
// only with allow.everyone.if.no.acl.found.

#include "core/config/broker_config.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/security/peer_identity.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace brokerscope::core {

/// Whether ACLs do not apply to `peer`, because it is a super user or there is no authorizer.
bool is_unrestricted(const BrokerConfig& config, const PeerIdentity& peer);

class Access {
public:
    using DenialLog = std::function<void(const std::string&)>;

    /// `image` and `log` outlive this and its copies, which see later changes of the image. Pre:
    /// `peer` is restricted.
    Access(const MetadataImage& image, const BrokerConfig& config, PeerIdentity peer,
           const DenialLog* log = nullptr);

    bool allows(AclOperation operation, ResourceType type, std::string_view name) const;
    bool allows_on_cluster(AclOperation operation) const {
        return allows(operation, ResourceType::cluster, cluster_resource_name);
    }
    /// On at least one name, which need not exist (Authorizer.authorizeByResourceType).
    bool allows_on_any(AclOperation operation, ResourceType type) const;
    /// Clears the bits of the denied operations in an authorized-operations field, if it was
    /// requested (AuthHelper.authorizedOperations).
    void narrow(std::int32_t& operations, ResourceType type, std::string_view name) const;

    /// Logs the latest check that failed, once. A rule calls it when it denies something, because
    /// a check also fails when it only hides a resource from a list, or when another one suffices.
    void log_denial() const;
    /// For a check whose failure had no consequence.
    void forget_denial() const { denial_.reset(); }

    const MetadataImage& image() const { return *image_; }

private:
    struct Denial {
        AclOperation operation;
        ResourceType type;
        std::string name;
    };

    bool decide(AclOperation operation, ResourceType type, std::string_view name) const;
    bool applies(const AclBinding& acl, AclOperation operation) const;

    const MetadataImage* image_;
    PeerIdentity peer_;
    bool allows_without_acl_;
    const DenialLog* log_;
    mutable std::optional<Denial> denial_;
};

}  // namespace brokerscope::core
