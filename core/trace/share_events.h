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
    Name group;
    Partition partition;
    Offset start_offset;
    LeaderEpoch epoch;
    Name policy;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("start_offset", self.start_offset);
        visit("epoch", self.epoch);
        visit("policy", self.policy);
    }
};

/// A broker dropped a share-partition and its locks: it no longer leads, or the last member
/// disconnected.
struct ShareUnloaded {
    static constexpr std::string_view kind_name = "share.unloaded";
    Name group;
    Partition partition;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
    }
};

/// A leader locked records for a member. `deliveries` is their delivery count, from 1.
struct ShareAcquired {
    static constexpr std::string_view kind_name = "share.acquired";
    Name group;
    Partition partition;
    Offset offset;
    std::int64_t count = 0;
    Name client;
    std::int32_t deliveries = 0;
    std::int32_t limit = 0;  ///< of deliveries
    std::int64_t lock_ms = 0;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("count", self.count);
        visit("client", self.client);
        visit("deliveries", self.deliveries);
        visit("limit", self.limit);
        visit("lock_ms", self.lock_ms);
    }
};

/// A leader restarted the locks of records.
struct ShareRenewed {
    static constexpr std::string_view kind_name = "share.renewed";
    Name group;
    Partition partition;
    Offset offset;
    std::int64_t count = 0;
    Name client;
    std::int64_t lock_ms = 0;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("count", self.count);
        visit("client", self.client);
        visit("lock_ms", self.lock_ms);
    }
};

/// A leader learned that the share coordinator has stored an accept.
struct ShareAccepted {
    static constexpr std::string_view kind_name = "share.accepted";
    Name group;
    Partition partition;
    Offset offset;
    std::int64_t count = 0;
    Name client;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("count", self.count);
        visit("client", self.client);
    }
};

/// Locked records became available again.
struct ShareReleased {
    static constexpr std::string_view kind_name = "share.released";
    Name group;
    Partition partition;
    Offset offset;
    std::int64_t count = 0;
    Name client;
    std::int32_t deliveries = 0;
    ShareCause why = ShareCause::released;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("count", self.count);
        visit("client", self.client);
        visit("deliveries", self.deliveries);
        visit("why", self.why);
    }
};

/// Records will not be delivered again, although they were not accepted.
struct ShareArchived {
    static constexpr std::string_view kind_name = "share.archived";
    Name group;
    Partition partition;
    Offset offset;
    std::int64_t count = 0;
    Name client;
    std::int32_t deliveries = 0;
    ShareCause why = ShareCause::released;
    bool is_at_limit() const { return why < ShareCause::rejected; }
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("count", self.count);
        visit("client", self.client);
        visit("deliveries", self.deliveries);
        visit("why", self.why);
    }
};

/// All records below `start_offset` are accepted or archived.
struct ShareAdvanced {
    static constexpr std::string_view kind_name = "share.advanced";
    Name group;
    Partition partition;
    Offset start_offset;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("start_offset", self.start_offset);
    }
};

/// A leader rejected an acknowledgment, or a consumer dropped one that it could not send.
struct ShareAckFailed {
    static constexpr std::string_view kind_name = "share.ack.failed";
    Name group;
    Partition partition;
    Offset offset;
    std::int64_t count = 0;
    Name client;
    ErrorCode error = ErrorCode::none;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("count", self.count);
        visit("client", self.client);
        visit("error", self.error);
    }
};

/// A share coordinator discarded progress: for an administrator, or because of a `late` write that
/// a newer one had overtaken.
struct ShareReset {
    static constexpr std::string_view kind_name = "share.reset";
    Name group;
    Partition partition;
    Offset start_offset;
    bool late = false;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("start_offset", self.start_offset);
        visit("late", self.late);
    }
};

}  // namespace brokerscope::core::trace
