#pragma once
// What a report does not say about a run, collected in one pass over its trace: why sends failed,
// which records were deleted unread, and what each fault did.

#include "sim/experiment/explain/words.h"
#include "sim/judge/trace/trace_index.h"

#include <map>
#include <optional>
#include <vector>

namespace brokerscope::sim::narrative {

/// The sends of one client that failed in the same way.
struct FailureGroup {
    RecordId example;
    core::ErrorCode error = core::ErrorCode::none;
    /// The error of the last retry, if it differs: the reason behind a delivery timeout.
    core::ErrorCode retried_for = core::ErrorCode::none;
    bool in_send = false;  ///< send() itself failed
    bool is_call = false;  ///< a direct call to a service, not a send
    bool unknown = false;  ///< the records may have been written
    std::int64_t count = 0;
    Place first = no_place;
};

/// Records of a partition that were deleted before any consumer polled them.
struct UnreadRecords {
    trace::Partition partition;
    core::Offset first;
    std::int64_t count = 0;
};

struct Firings {
    trace::EventId first = trace::no_event;
    core::Instant time;  ///< of the first
    std::int64_t count = 0;
    std::vector<std::string> actions;  ///< the different things that it did, in words
};

struct Survey {
    std::vector<FailureGroup> failures;  ///< most common first
    std::vector<UnreadRecords> unread;   ///< largest first
    std::map<std::int32_t, Firings> firings;
    std::optional<RecordId> first_retried;
    std::map<trace::Name, Place> stops;  ///< of applications that stopped themselves
    /// The last record that each consumer failed to process.
    std::map<trace::Name, trace::RecordProcessed> last_failed;
    std::vector<trace::Partition> unreadable;
    /// Partitions that end with no leader, an offline replica, or a replica outside the ISR.
    std::vector<trace::Partition> unsettled;
    core::Instant end;  ///< before the final read
};

Survey survey_trace(TraceReader& reader, const Words& words);

}  // namespace brokerscope::sim::narrative
