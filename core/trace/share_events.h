#pragma once
// The events of share groups (KIP-932). Their members have the events of group_events.h.

#include "core/base/error_code.h"
#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

/// Why a delivery ended without an accept. The last three are for offsets with nothing to process.
enum class ShareCause : std::uint8_t {
    released,  ///< by the application
    expired,   ///< the lock timed out
    closed,    ///< the member's share session or connection was closed
    rejected,  ///< by the application
    gap,       ///< a transaction marker, or a record that compaction removed
    aborted,
    deleted,  ///< below the log start offset
};
constexpr std::string_view name_of(ShareCause cause) {
    constexpr std::string_view names[] = {"released", "expired", "closed", "rejected",
                                          "gap",      "aborted", "deleted"};
    return names[static_cast<std::size_t>(cause)];
}

/// A leader loaded a share-partition, without any locks. `policy` is share.auto.offset.reset if no
/// start offset was stored, and empty otherwise.
struct ShareLoaded {
    static constexpr std::string_view kind_name = "share.loaded";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, start_offset)
        (LeaderEpoch, epoch)
        (Name, policy)
    )
};

/// A broker dropped a share-partition and its locks: it no longer leads, or the last member
/// disconnected.
struct ShareUnloaded {
    static constexpr std::string_view kind_name = "share.unloaded";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
    )
};

/// A leader locked records for a member. `deliveries` is their delivery count, from 1.
struct ShareAcquired {
    static constexpr std::string_view kind_name = "share.acquired";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int64_t, count)
        (Name, client)
        (std::int32_t, deliveries)
        (std::int32_t, limit)  ///< of deliveries
        (std::int64_t, lock_ms)
    )
};

/// A leader restarted the locks of records.
struct ShareRenewed {
    static constexpr std::string_view kind_name = "share.renewed";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int64_t, count)
        (Name, client)
        (std::int64_t, lock_ms)
    )
};

/// A leader learned that the share coordinator has stored an accept.
struct ShareAccepted {
    static constexpr std::string_view kind_name = "share.accepted";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int64_t, count)
        (Name, client)
    )
};

/// Locked records became available again.
struct ShareReleased {
    static constexpr std::string_view kind_name = "share.released";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int64_t, count)
        (Name, client)
        (std::int32_t, deliveries)
        (ShareCause, why, ShareCause::released)
    )
};

/// Records will not be delivered again, although they were not accepted.
struct ShareArchived {
    static constexpr std::string_view kind_name = "share.archived";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int64_t, count)
        (Name, client)
        (std::int32_t, deliveries)
        (ShareCause, why, ShareCause::released)
    )

    bool is_at_limit() const { return why < ShareCause::rejected; }
};

/// All records below `start_offset` are accepted or archived.
struct ShareAdvanced {
    static constexpr std::string_view kind_name = "share.advanced";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, start_offset)
    )
};

/// A leader rejected an acknowledgment, or a consumer dropped one that it could not send.
struct ShareAckFailed {
    static constexpr std::string_view kind_name = "share.ack.failed";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (std::int64_t, count)
        (Name, client)
        (ErrorCode, error)
    )
};

/// A share coordinator discarded progress: for an administrator, or because of a `late` write that
/// a newer one had overtaken.
struct ShareReset {
    static constexpr std::string_view kind_name = "share.reset";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, start_offset)
        (bool, late)
    )
};

}  // namespace brokerscope::core::trace
