#pragma once
// One partition's log as it lies on a broker's disk at a moment, and what the device below does.
//
// The trace does not tell it: sim/session/inspect/disk_look.h runs the scenario up to the moment
// and looks. Positions are bytes in a file.

#include "core/base/time.h"
#include "core/base/types.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// A batch in a segment, by its header.
struct StoredBatch {
    core::Offset first;
    core::Offset last;
    core::WallTime latest;  ///< its largest timestamp
    std::int64_t position = 0;
    std::int64_t size = 0;
    bool in_memory = true;  ///< the page cache has all of it
    friend bool operator==(const StoredBatch&, const StoredBatch&) = default;
};

/// An entry of a segment's offset index: the last offset of a batch, and where that begins.
struct StoredEntry {
    core::Offset offset;
    std::int64_t position = 0;
    friend bool operator==(const StoredEntry&, const StoredEntry&) = default;
};

struct StoredSegment {
    core::Offset base;  ///< its files are named by it
    std::int64_t size = 0;
    std::int64_t synced = 0;     ///< the device has all below it
    std::int64_t in_memory = 0;  ///< bytes of it in the page cache, in whole pages
    std::int64_t entries = 0;    ///< of its offset index
    friend bool operator==(const StoredSegment&, const StoredSegment&) = default;
};

/// Some batches of one segment, one behind the other, and the index entries that lead to them.
struct SegmentCloseUp {
    std::size_t segment = 0;  ///< place in `DiskView::segments`
    std::vector<StoredBatch> batches;
    std::vector<StoredEntry> entries;
    friend bool operator==(const SegmentCloseUp&, const SegmentCloseUp&) = default;
};

/// What is looked for in a log: an offset, or the first record that is not earlier than a time.
struct Sought {
    core::Offset offset;
    std::optional<core::WallTime> time;
    friend bool operator==(const Sought&, const Sought&) = default;
};

/// An entry that a binary search has looked at.
struct IndexProbe {
    std::int64_t entry = 0;  ///< its number in the index, from 0
    core::Offset offset;
    core::WallTime time;     ///< of a time index only
    bool is_behind = false;  ///< what is looked for lies before it
    friend bool operator==(const IndexProbe&, const IndexProbe&) = default;
};

/// How a broker finds an offset, or the first record that is not earlier than a time, in its files.
struct LogLookup {
    core::Offset offset;                 ///< by time: from there on it is looked for
    std::optional<core::WallTime> time;  ///< if it is one that is looked for
    std::size_t segment = 0;             ///< place in `DiskView::segments`
    std::vector<IndexProbe> time_probes;
    std::vector<IndexProbe> probes;
    std::optional<StoredEntry> start;  ///< none: the segment's first batch
    std::int64_t passed_batches = 0;   ///< that are read of, from there on, and do not have it
    std::int64_t passed_bytes = 0;
    std::optional<StoredBatch> found;  ///< none: the log does not have it
    friend bool operator==(const LogLookup&, const LogLookup&) = default;
};

/// What the device was asked for in one input, one or several requests. It serves one after the
/// other.
struct DeviceRequest {
    std::string file;           ///< its path on the disk; empty: no file, or one that is gone
    std::int64_t segment = -1;  ///< whose `.log` that is, as a place in `segments`; -1: of none
    std::int64_t position = 0;  ///< where the last one ends
    std::int64_t count = 0;     ///< bytes in all
    bool writes = false;
    bool seeks = false;  ///< it does not continue the one before
    core::Instant begun;
    core::Instant done;
    friend bool operator==(const DeviceRequest&, const DeviceRequest&) = default;
};

/// Sums since the story's beginning, of all that the broker's disks did.
struct DiskSample {
    core::Instant time;
    std::int64_t read_bytes = 0;
    std::int64_t written_bytes = 0;
    std::int64_t seeks = 0;
    std::int64_t pages_missed = 0;
    std::int64_t dirty_bytes = 0;  ///< not a sum: at this time
    friend bool operator==(const DiskSample&, const DiskSample&) = default;
};

struct DiskView {
    core::Instant time;
    core::WallTime story_begin;           ///< what clocks that are right show at time 0
    std::vector<StoredSegment> segments;  ///< by base offset; none: the broker has no such log
    SegmentCloseUp close_up;              ///< where something was looked for, else the log's end
    std::optional<LogLookup> lookup;
    bool has_arm = false;  ///< a seek takes time
    bool is_stalled = false;
    std::vector<DeviceRequest> requests;  ///< the last ones, and all that wait
    std::vector<DiskSample> samples;      ///< from time 0 up to the moment
    friend bool operator==(const DiskView&, const DiskView&) = default;
};

}  // namespace brokerscope::sim
