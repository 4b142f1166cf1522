#pragma once
// Where things of the logs picture stand, and which: rows, the window of offsets, sizes.

#include "sim/picture/scene/harm_marks.h"
#include "sim/picture/scene/logs/logs.h"

#include <algorithm>
#include <string>
#include <vector>

namespace brokerscope::sim::scene {

enum class ReplicaState : std::uint8_t {
    leader,
    old_leader,  ///< it still acts as one; the controller has chosen another
    in_sync,
    out_of_sync,
    offline,
};

/// Batches that a replica lost a moment ago.
struct LatelyCut {
    core::Offset from;    ///< the first offset that is gone
    double strength = 1;  ///< 1: just now; 0: over
};

struct ReplicaRow {
    const ReplicaView* replica = nullptr;
    std::string node;
    core::BrokerId broker = core::no_broker;
    ReplicaState state = ReplicaState::in_sync;
    std::optional<LatelyCut> cut;
    Rect rect;  ///< all of it, from margin to margin
};

/// What one program did with the partition.
struct Reading {
    const ConsumedView* consumed = nullptr;
    std::size_t number = 0;  ///< of a group's member, as in Membership
};

/// Who reads the partition: a program by itself, or a group, whoever of it reads now. What one
/// member did and another repeats was done twice.
struct ReaderRow {
    std::string title;
    std::string node;  ///< that reads now; of a group in which nobody does, who did before
    const ConsumedView* consumed = nullptr;  ///< of `node`; null: it has read nothing yet
    bool offline = false;
    bool is_shared = false;                     ///< several of a group had it, or may have
    const GroupPartitionView* owned = nullptr;  ///< as the group has it; null: no group
    std::vector<Reading> all;
    Rect rect;

    bool is_share_group() const { return owned != nullptr && owned->share.start.is_known(); }
    std::optional<core::Offset> position() const {
        return consumed == nullptr ? std::nullopt : consumed->position;
    }
};

struct LogsPlan {
    std::vector<trace::Partition> partitions;
    std::size_t chosen = 0;
    const PartitionView* decided = nullptr;  ///< as the controller has it; null: not yet
    std::vector<ReplicaRow> replicas;
    std::vector<ReaderRow> readers;
    std::size_t readers_hidden = 0;
    /// Each at the offset of its column. They have a row of their own, as other records may have
    /// taken their offsets.
    std::vector<Ghost> ghosts;
    Rect lost;  ///< that row; empty: none

    double scale = 1;
    double text = 16, small = 13;
    double lane = 18;      ///< above the cells, for the heads of bars
    double cell = 28;      ///< height of a cell
    double base = 9;       ///< below the cells
    double reader = 38;    ///< height of a consumer's row
    double tab = 30;       ///< height of the tabs
    double gap = 6;        ///< between rows
    Rect tabs, axis, map;  ///< map: empty if everything fits
    double legend_x = 0, legend_width = 0, values_x = 0, values_width = 0;
    double cells_x = 0, column = 0;
    bool is_narrow = false;  ///< half a window: values stand below each other

    core::Offset begin, end;  ///< of all rows: what there is to show
    core::Offset first;       ///< of the window
    std::int64_t columns = 0;

    /// Is anything of it on a disk, so that this has to be told?
    bool has_synced() const {
        return std::ranges::any_of(
            replicas, [](const ReplicaRow& row) { return row.replica->synced > core::Offset{0}; });
    }
    /// Is there a place of records that compaction removed?
    bool has_compacted() const {
        return std::ranges::any_of(replicas, [&](const ReplicaRow& row) {
            return std::ranges::any_of(row.replica->log.gaps(), [&](const ReplicaLog::Gap& hole) {
                return hole.to > std::max(first, row.replica->log_start) && hole.from < last();
            });
        });
    }
    /// Is a record in sight that its disk has damaged?
    bool has_damaged() const {
        return std::ranges::any_of(replicas, [&](const ReplicaRow& row) {
            const auto& damaged = row.replica->log.damaged();
            return std::ranges::any_of(damaged, [&](core::Offset at) { return shows(at); });
        });
    }
    /// Somebody reads for a group.
    bool has_members() const {
        return std::ranges::any_of(readers,
                                   [](const ReaderRow& row) { return row.owned != nullptr; });
    }
    bool everything_fits() const { return end - begin <= columns; }
    core::Offset last() const { return first + columns; }
    bool shows(core::Offset offset) const { return offset >= first && offset < last(); }
    /// A boundary may stand at the window's very end.
    bool shows_boundary(core::Offset offset) const { return offset >= first && offset <= last(); }
    double x_of(core::Offset offset) const {
        return cells_x + static_cast<double>(offset - first) * column;
    }
    core::Offset leader_hw() const;
};

/// Pre: there is a partition.
LogsPlan plan_logs(const Moment& moment, const Look& look, const LogsOptions& options);

std::string partition_text(trace::Partition partition, const trace::NameTable& names);

}  // namespace brokerscope::sim::scene
