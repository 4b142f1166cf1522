#pragma once
// What coordinators of consumer groups decide, and what their members learn of it.

#include "core/base/error_code.h"
#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

/// Why a member is gone: it said so, it was silent for its session time-out, it did not rejoin in
/// time, or another process took its group.instance.id.
enum class Departure : std::uint8_t { left, expired, late, replaced };
constexpr std::string_view name_of(Departure departure) {
    constexpr std::string_view names[] = {"left", "expired", "late", "replaced"};
    return names[static_cast<std::size_t>(departure)];
}

/// What made a group rebalance: a member came, went, subscribes to something else, the topics
/// changed, or the assignment that the group had agreed on could not be stored.
enum class Rebalance : std::uint8_t { joined, left, subscription, topics, unstored };
constexpr std::string_view name_of(Rebalance why) {
    constexpr std::string_view names[] = {"joined", "left", "subscription", "topics", "unstored"};
    return names[static_cast<std::size_t>(why)];
}

/// A broker has read a partition of __consumer_offsets and coordinates its groups from now on;
/// `offsets` committed offsets of `groups` groups were in it.
struct CoordinatorStarted {
    static constexpr std::string_view kind_name = "coordinator.started";
    EVENT_FIELDS(
        (Partition, partition)
        (std::int32_t, groups)
        (std::int32_t, offsets)
    )
};

/// A broker no longer coordinates the groups of a partition of __consumer_offsets.
struct CoordinatorStopped {
    static constexpr std::string_view kind_name = "coordinator.stopped";
    EVENT_FIELDS(
        (Partition, partition)
    )
};

/// A coordinator took a member into its group. `client`: its client id; `instance`: its
/// group.instance.id, empty without one.
struct MemberJoined {
    static constexpr std::string_view kind_name = "member.joined";
    EVENT_FIELDS(
        (Name, group)
        (Name, member)
        (Name, client)
        (Name, instance)
    )
};

/// A coordinator no longer counts a member of its group.
struct MemberLeft {
    static constexpr std::string_view kind_name = "member.left";
    EVENT_FIELDS(
        (Name, group)
        (Name, member)
        (Name, client)
        (Departure, departure, Departure::left)
    )
};

/// A group begins to find its next assignment, because of `client`; `generation` is the one that
/// ends.
struct GroupRebalancing {
    static constexpr std::string_view kind_name = "group.rebalancing";
    EVENT_FIELDS(
        (Name, group)
        (std::int32_t, generation)
        (Name, client)
        (Rebalance, why, Rebalance::joined)
    )
};

/// A group has a new generation (KIP-848: a new assignment for its group epoch) with `members`
/// members, computed by the assignor `protocol`.
struct GroupRebalanced {
    static constexpr std::string_view kind_name = "group.rebalanced";
    EVENT_FIELDS(
        (Name, group)
        (std::int32_t, generation)
        (std::int32_t, members)
        (Name, protocol)
    )
};

/// A coordinator gave a partition to a member for this generation.
struct PartitionAssigned {
    static constexpr std::string_view kind_name = "partition.assigned";
    EVENT_FIELDS(
        (Name, group)
        (std::int32_t, generation)
        (Partition, partition)
        (Name, member)
        (Name, client)
    )
};

/// A group's offset for a partition is stored: the next record to read. `client`: who committed it.
struct OffsetsCommitted {
    static constexpr std::string_view kind_name = "offsets.committed";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int32_t, generation)
        (Name, client)
    )
};

/// A coordinator forgot a group's committed offset.
struct OffsetsExpired {
    static constexpr std::string_view kind_name = "offsets.expired";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
    )
};

/// A coordinator refused to store an offset.
struct CommitRejected {
    static constexpr std::string_view kind_name = "commit.rejected";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (Name, client)
        (core::ErrorCode, error)
    )
};

/// A member of a group learned that a partition is its own from now on.
struct PartitionAcquired {
    static constexpr std::string_view kind_name = "partition.acquired";
    EVENT_FIELDS(
        (Name, group)
        (std::int32_t, generation)
        (Partition, partition)
    )
};

/// A member of a group gave a partition up; `lost`: it is somebody else's already.
struct PartitionRevoked {
    static constexpr std::string_view kind_name = "partition.revoked";
    EVENT_FIELDS(
        (Name, group)
        (std::int32_t, generation)
        (Partition, partition)
        (bool, lost)
    )
};

/// A consumer leaves its group, because its application has not called poll() for
/// max.poll.interval.ms (`interval_ms`).
struct PollOverdue {
    static constexpr std::string_view kind_name = "poll.overdue";
    EVENT_FIELDS(
        (Name, group)
        (std::int64_t, interval_ms)
    )
};

/// A consumer asks its coordinator to store an offset; `automatic`: by enable.auto.commit.
struct CommitSent {
    static constexpr std::string_view kind_name = "commit.sent";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int32_t, correlation_id)
        (bool, automatic)
    )
};

/// A consumer learned what became of its commit.
struct CommitAnswered {
    static constexpr std::string_view kind_name = "commit.answered";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (core::ErrorCode, error)
    )
};

}  // namespace brokerscope::core::trace
