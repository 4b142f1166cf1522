#pragma once
// The events of a quorum of several controllers: elections, commits and snapshots.
//
// A single controller emits none of them: it is always the leader, and commits what it appends.

#include "core/trace/field_types.h"

#include <cstdint>
#include <string_view>

namespace brokerscope::core::trace {

/// The states of a voter (QuorumState.java).
enum class VoterState : std::uint8_t {
    unattached,
    prospective,
    candidate,
    leader,
    follower,
    resigned
};
constexpr std::string_view name_of(VoterState state) {
    switch (state) {
        case VoterState::unattached: return "unattached";
        case VoterState::prospective: return "prospective";
        case VoterState::candidate: return "candidate";
        case VoterState::leader: return "leader";
        case VoterState::follower: return "follower";
        case VoterState::resigned: return "resigned";
    }
    return {};
}

/// A voter entered a state other than leader. `leader` is the one that it knows in `epoch`, or -1.
struct VoterChanged {
    static constexpr std::string_view kind_name = "voter.changed";
    EVENT_FIELDS(
        (VoterState, state, VoterState::unattached)
        (LeaderEpoch, epoch)
        (BrokerId, leader)
    )
};

/// A voter granted or rejected a request for its vote or its pre-vote.
struct VoteCast {
    static constexpr std::string_view kind_name = "vote.cast";
    EVENT_FIELDS(
        (BrokerId, candidate)
        (LeaderEpoch, epoch)
        (bool, pre_vote)
        (bool, granted)
    )
};

/// A voter won the election of `epoch` with the votes of `voters`. At that moment its log ended at
/// `log_end_offset`, with a record of `last_epoch`.
struct QuorumElected {
    static constexpr std::string_view kind_name = "quorum.elected";
    EVENT_FIELDS(
        (LeaderEpoch, epoch)
        (BrokerList, voters)
        (Offset, log_end_offset)
        (LeaderEpoch, last_epoch)
    )
};

/// The leader committed the first record of its epoch, and now makes decisions.
struct ControllerActivated {
    static constexpr std::string_view kind_name = "controller.activated";
    EVENT_FIELDS(
        (LeaderEpoch, epoch)
    )
};

/// The active controller wrote a decision to its log. It takes effect when it is committed.
struct MetadataAppended {
    static constexpr std::string_view kind_name = "metadata.appended";
    EVENT_FIELDS(
        (Offset, base_offset)
        (std::int32_t, count)
        (LeaderEpoch, epoch)
    )
};

/// A voter learned that a batch of its log is committed, and applied it. No-op and control records
/// are not reported. `epoch` is the one in which the batch was written.
struct MetadataCommitted {
    static constexpr std::string_view kind_name = "metadata.committed";
    EVENT_FIELDS(
        (Offset, base_offset)
        (std::int32_t, count)
        (LeaderEpoch, epoch)
        (ContentHash, content)
    )
};

/// A voter stored a snapshot of the metadata before `end_offset`.
struct SnapshotWritten {
    static constexpr std::string_view kind_name = "snapshot.written";
    EVENT_FIELDS(
        (Offset, end_offset)
        (LeaderEpoch, epoch)
        (std::int64_t, bytes)
    )
};

/// A voter or a broker replaced its metadata with a snapshot, from the leader or from its own disk.
struct SnapshotLoaded {
    static constexpr std::string_view kind_name = "snapshot.loaded";
    EVENT_FIELDS(
        (Offset, end_offset)
        (LeaderEpoch, epoch)
        (bool, fetched)
    )
};

}  // namespace brokerscope::core::trace
