#pragma once
// Which replica a consumer should fetch from (KIP-392; RackAwareReplicaSelector.java and
// ReplicaManager.findPreferredReadReplica).

#include "core/metadata/metadata_image.h"
#include "core/replica/partition.h"

#include <string_view>

namespace brokerscope::core {

/// The most up-to-date in-sync follower in `rack` that has `offset`. Returns no_broker if there is
/// none, if the leader is in that rack itself, or if `partition` is not the leader.
BrokerId select_follower(const Partition& partition, const MetadataImage& image,
                         std::string_view rack, Offset offset);

}  // namespace brokerscope::core
