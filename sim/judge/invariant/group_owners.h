#pragma once
// Who has which partition of a group: I-group, that no partition has two owners in one generation.
//
// Judged twice: by what a coordinator gives away, and by what members believe to have. A member
// that its coordinator no longer counts (it was silent too long) may still believe; what it commits
// is refused. So may a static member that misses a rebalance: it stays in the group, but its
// partitions are reassigned (GroupMetadataManager.completeClassicGroupJoin).

#include "core/trace/events.h"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace brokerscope::sim {

namespace trace = core::trace;

class GroupOwners {
public:
    explicit GroupOwners(const trace::NameTable& names) : names_(names) {}

    /// What is wrong from this event on, in a sentence; nothing if nothing is.
    std::optional<std::string> on_event(const trace::Event& event);

private:
    using Share = std::pair<trace::Name, trace::Partition>;  ///< of a group
    struct Given {
        std::int32_t generation = -1;
        trace::Name member;
        trace::Name client;
    };
    std::optional<std::string> on_assigned(const trace::PartitionAssigned& fact);
    std::optional<std::string> on_acquired(trace::Name node, const trace::PartitionAcquired& fact);
    void note_static_member(const trace::Payload& payload);
    void note_upgrade(const trace::Payload& payload);
    void forget(trace::Name node);
    std::string name(const Share& share) const;

    const trace::NameTable& names_;
    std::map<Share, Given> given_;  ///< by coordinators
    struct Held {
        std::int32_t generation = -1;
        trace::Name by;
    };
    std::map<Share, Held> held_;                       ///< as members believe
    std::map<trace::Name, std::set<trace::Name>> in_;  ///< clients that a group counts
    struct StaticMember {
        trace::Name group;
        bool has_rejoined = true;  ///< since the group's latest rebalance started
    };
    std::map<trace::Name, StaticMember> static_members_;  ///< of classic groups, by client
    std::set<trace::Name> classic_clients_;               ///< have sent a JoinGroup request
    /// Nodes that lost data, with the partitions that each has coordinated since.
    std::map<trace::Name, std::set<trace::Partition>> lost_storage_;
    std::set<trace::Name> deleted_topics_;
    std::map<Share, int> successions_;       ///< owners since a deleted topic was created again
    std::map<trace::Name, int> rebalances_;  ///< by group: started since the last one completed
};

}  // namespace brokerscope::sim
