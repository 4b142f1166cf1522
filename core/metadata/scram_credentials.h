#pragma once
// How requests list and change SCRAM credentials (ScramImage.java, ScramControlManager.java).

#include "core/metadata/metadata_image.h"
#include "core/protocol/security/alter_user_scram_credentials.h"
#include "core/protocol/security/describe_user_scram_credentials.h"

#include <vector>

namespace brokerscope::core {

DescribeUserScramCredentialsResponse describe_scram_credentials(
    const ScramImage& credentials, const DescribeUserScramCredentialsRequest& request);

/// Appends the records for the changes. One user's error does not affect the others.
AlterUserScramCredentialsResponse alter_scram_credentials(
    const MetadataImage& image, const AlterUserScramCredentialsRequest& request,
    std::vector<MetadataRecord>& records);

}  // namespace brokerscope::core
