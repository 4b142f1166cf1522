#pragma once
// The assignor of share groups (SimpleAssignor.java), in which members can have the same partition.
// Kafka breaks ties by the order of hash tables, so only the counts are the same as there.

#include "core/base/types.h"

#include <map>
#include <set>
#include <span>

namespace brokerscope::core {

struct SimpleMember {
    std::set<Uuid> topics;
    std::set<std::pair<Uuid, std::int32_t>> partitions;
};

/// Updates the members' partitions. Each of `partitions` gets ceil(members / partitions) of its
/// topic's subscribers, and a member keeps what it has as far as that allows. If the subscriptions
/// differ, each topic is balanced separately.
void assign_simple(std::span<SimpleMember> members,
                   const std::map<Uuid, std::set<std::int32_t>>& partitions);

}  // namespace brokerscope::core
