#pragma once
// Opening a log: what was left whole is taken for what it says, the rest is read a part at a time
// until the first byte that is no valid batch in order. Internal to core/log.
//
//   clean end       │ all segments are trusted
//   any other end   │ trusted: what lies wholly below the recovery point; read: the others
//
// A trusted segment is left as it is, and its indexes are loaded; where they are missing or
// damaged, everything from there on is read. What is judged of each batch that is read: it is
// whole, its checksum is right, it begins at or behind the end of the one before, and its leader
// epoch is not below. A segment has to begin where the one before ends. What follows the first
// fault is cut off (LogLoader.scala, LogSegment.recover).
//
// Indexes and leader epochs are rebuilt from what was read. Producer states start from the snapshot
// of a segment or of the orderly end, when the reading comes to its offset.

#include "core/log/log.h"

namespace brokerscope::core {

struct Log::Recovery {
    static constexpr std::int64_t step_bytes = 1 << 20;

    std::size_t trusted = 0;    ///< so many segments from the first on are not read
    std::size_t segment = 0;    ///< the one that is being opened
    std::int64_t position = 0;  ///< how far it was read
    std::size_t snapshot = 0;   ///< the next in `snapshots_` to come to
    Offset next;                ///< where the next batch may begin
    LeaderEpoch epoch = no_leader_epoch;
    std::vector<LeaderEpochCache::Entry> epochs;
    std::int64_t cut_bytes = 0;
    /// The producers are those of a snapshot, or of everything that the log has.
    bool knows_producers = true;
    /// The first segment with a damaged transaction index, and the first marker that was read while
    /// the producers were not known.
    Offset damaged_index{INT64_MAX};
    Offset unindexed{INT64_MAX};
};

}  // namespace brokerscope::core
