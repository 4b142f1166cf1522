#pragma once
// Who of a group reads which partition, as the group's leader decides it for all (the classic
// protocol): pure functions from subscriptions to partitions, known to the group by their names.
//
//     range               of each topic a row of neighbours for everybody; the same numbers of all
//                         topics go to the same member, so that they can be joined
//     roundrobin          all partitions of all topics dealt out in turn
//     sticky              as even as can be, and everybody keeps what he had as far as that allows
//     cooperative-sticky  the same, but nobody gets what another one still holds: a partition that
//                         moves is given back first and assigned by the next rebalance (KIP-429)
//
// All results are those of Kafka 4.1. Where Kafka's depend on the order of a hash table, the order
// of member ids decides here. Racks do not count.

#include "core/base/types.h"
#include "core/protocol/groups/consumer_protocol.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

/// What the leader is told of a member by the answer to its JoinGroup.
struct GroupMember {
    ConsumerProtocolSubscription subscription;
    std::optional<std::string> group_instance_id;
};

struct GroupSubscription {
    std::map<std::string, GroupMember> members;      ///< by member id
    std::map<std::string, std::int32_t> partitions;  ///< how many a topic has; none: not listed
};

/// Every member of the subscription is in it, maybe with nothing.
using GroupAssignment = std::map<std::string, std::vector<TopicPartition>>;

struct Assignor {
    std::string_view name;
    /// Members keep their partitions while the group rebalances; otherwise they give up all first.
    bool is_cooperative;
    GroupAssignment (*assign)(const GroupSubscription& group);
};

std::span<const Assignor> assignors();
/// nullptr if there is none of this name.
const Assignor* find_assignor(std::string_view name);

/// What a member got last.
struct LastAssignment {
    std::vector<TopicPartition> partitions;
    std::int32_t generation = -1;
};

/// The `user_data` of a member's subscription: what the sticky assignors tell the next leader.
/// Nothing in `last`: the member has had no assignment yet.
std::optional<SharedBytes> subscription_user_data(const Assignor& assignor,
                                                  const std::optional<LastAssignment>& last);

}  // namespace brokerscope::core
