#pragma once
// How a member of a KIP-848 group comes from the partitions that it has to those that it is to have
// (CurrentAssignmentBuilder.java).
//
//                    target: t0 t2          heartbeat without t1       t2 is free
//     stable {t0,t1} ─────────▶ unrevoked {t0}, to give back {t1} ─▶ unreleased {t0} ─▶ stable
//     {t0,t2}
//
// Every step is one heartbeat: first the member gives back what it is not to have, and only then it
// goes on to the target's epoch and gets what nobody holds any more. So nobody waits for anybody
// but those whose partitions he is to get, and no partition has two owners.

#include "core/assignor/server_assignor.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace brokerscope::core {

/// Kafka's numbers (MemberState.java).
enum class MemberState : std::int8_t {
    stable = 0,
    unrevoked_partitions = 1,   ///< has to give some back first
    unreleased_partitions = 2,  ///< waits for what others give back
    unknown = 127,              ///< written by a later Kafka
};

/// Partitions of both; of `a` but not of `b`; of either.
AssignedPartitions in_both(const AssignedPartitions& a, const AssignedPartitions& b);
AssignedPartitions without(const AssignedPartitions& a, const AssignedPartitions& b);
AssignedPartitions together(AssignedPartitions a, const AssignedPartitions& b);

struct MemberAssignment {
    std::int32_t epoch = 0;           ///< what the member must say in its heartbeats
    std::int32_t previous_epoch = 0;  ///< or this, if it never heard of the new one
    MemberState state = MemberState::stable;
    AssignedPartitions assigned;
    AssignedPartitions pending_revocation;
    /// The epoch in which it got each of those partitions. Empty without KIP-1251.
    std::map<std::pair<Uuid, std::int32_t>, std::int32_t> assigned_in = {};

    bool operator==(const MemberAssignment&) const = default;
    bool is_reconciled_to(std::int32_t target_epoch) const {
        return state == MemberState::stable && epoch == target_epoch;
    }
};

/// What the coordinator knows when a member's heartbeat comes.
struct ReconciliationInput {
    std::int32_t target_epoch = 0;
    const AssignedPartitions& target;
    /// What the member says it has; nothing: the same as before.
    const std::optional<AssignedPartitions>& owned;
    /// What members have or still have to give back, this one included.
    const AssignedPartitions& held;
    /// Before Kafka 4.2, a member that has revoked and must revoke more advances by one epoch.
    bool counts_revocations = true;
};

/// The member's next step; the same if it can take none. Pre: its state is known.
MemberAssignment reconcile(const MemberAssignment& member, const ReconciliationInput& input);

/// The partitions that belong to one of `topics`.
AssignedPartitions of_topics(AssignedPartitions partitions, const std::set<Uuid>& topics);

/// Makes the member revoke the partitions of all other topics, without waiting for a new target.
MemberAssignment keep_only(MemberAssignment member, const std::set<Uuid>& topics,
                           const std::optional<AssignedPartitions>& owned);

/// Fills in `next.assigned_in`: a partition that `before` did not have gets the epoch of `next`.
void note_assignment_epochs(MemberAssignment& next, const MemberAssignment& before);

}  // namespace brokerscope::core
