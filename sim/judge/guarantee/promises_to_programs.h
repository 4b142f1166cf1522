#pragma once
// What the requests of a real client show about its position, and what else was observed of it.

#include "sim/judge/check/checks.h"

#include <optional>
#include <string_view>

namespace brokerscope::sim {

class RunRecord;
struct GroupTerms;

/// What a served run observes of a real producer is kept, and recorded, as that producer's
/// settings. This one is not Kafka's. It lists pairs of record numbers, as in `3 4 7 9`: the first
/// of each pair was written without an acknowledgment, and the second may be a retry of it.
inline constexpr std::string_view possible_retries_setting = "observed.possible.retries";

/// Why a group with a real member passed `offset` without fetching it: by a commit, or by a move
/// that may have been deliberate.
std::string_view why_skipped(const RunRecord& run, const GroupTerms& group,
                             PartitionIndex partition, std::optional<core::Offset> offset);
/// Did the poll at `event` follow a move that may have been a deliberate seek by a real client?
/// A new owner that resumes at its group's committed offset has not chosen its position.
bool may_follow_seek(const RunRecord& run, const GroupTerms& group, PartitionIndex partition,
                     trace::EventId event);

}  // namespace brokerscope::sim
