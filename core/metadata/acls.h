#pragma once
// How requests list and change the ACLs (AclApis.scala, AclControlManager.java). core/authorizer
// enforces them.

#include "core/base/random.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/security/create_acls.h"
#include "core/protocol/security/delete_acls.h"
#include "core/protocol/security/describe_acls.h"

#include <string_view>
#include <vector>

namespace brokerscope::core {

/// Whether the pattern of `acl` applies to a resource of its type with this name.
bool acl_covers(const AclBinding& acl, std::string_view name);

DescribeAclsResponse describe_acls(const AclImage& acls, const AclFilter& filter);

// These append the records for the changes. An invalid element gets INVALID_REQUEST, and does not
// affect the others.
CreateAclsResponse create_acls(const AclImage& acls, const CreateAclsRequest& request,
                               RandomStream& ids, std::vector<MetadataRecord>& records);
DeleteAclsResponse delete_acls(const AclImage& acls, const DeleteAclsRequest& request,
                               std::vector<MetadataRecord>& records);

}  // namespace brokerscope::core
