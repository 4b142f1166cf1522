#pragma once
// How a broker finds a place in its log, told step by step from the files alone.
//
//   by offset   segments, by name ──▶ .index, binary search ──▶ batch by batch from that byte on
//   by time     segments, by their latest time ──▶ .timeindex ──▶ the same from that offset on
//
// The rules are those of core/log (Segment::position_of, Segment::find_time); a test holds the two
// against each other.

#include "core/log/stored_log.h"
#include "sim/judge/view/disk_view.h"

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// The file of the segment that is called by `base` with this suffix; size 0 if there is none.
using FindStored = std::function<core::StoredFile(core::Offset base, std::string_view suffix)>;

/// Pre: `segments` is not empty, and in order.
LogLookup look_up(const std::vector<StoredSegment>& segments, const FindStored& find,
                  const Sought& sought);

}  // namespace brokerscope::sim
