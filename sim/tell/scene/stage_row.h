#pragma once
// What the parts of a replica's row on the stage share. Only the stage's own files use it.

#include "sim/tell/scene/replica_axis.h"
#include "sim/tell/scene/stage_parts.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

inline constexpr std::string_view leader_word = "Leader";

/// What a replica's cells look like.
struct ReplicaLook {
    Colour fill;
    Dash edge = Dash::solid;
    Hatch hatch = Hatch::none;
    std::string role;  ///< `Leader`, `Follower, in sync`, `out of sync`, `offline`
    core::Offset committed_end{};
    std::string widest;            ///< label of its cells
    std::vector<RecordId> late{};  ///< out of order in the log
    bool has_no_power = false;
};

/// Where the parts of a replica's row are.
struct ReplicaRowPlan {
    Rect rect;
    Rect label;
    Rect track;  ///< the log's place, as long as it may become
    Rect info;
    bool is_stacked = false;  ///< the label stands above the track, not beside it
    double cell = 0;          ///< a cell's width
    double step = 0;
    double foot = 0;  ///< the height of the offsets below the track; 0: it has none
    ReplicaAxis axis;
    double edge_of(std::size_t column) const {
        return track.x + step * static_cast<double>(column);
    }
    double x_of(std::size_t place) const { return edge_of(place) + (step - cell) / 2; }
    Rect card(std::size_t column, double height) const {
        return {edge_of(column) + (step - cell) / 2, track.centre().y - height / 2, cell, height};
    }
};

/// The partition's name, the replica's role, its high watermark and its log end offset.
void draw_row_label(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                    const ReplicaRowPlan& row, const std::string& partition);
/// A record's card with its sequence number below its label. Returns false, and draws nothing, if
/// the picture shows no sequence numbers or the card is too small.
bool draw_sequenced(StageParts& parts, const ReplicaView& replica, const LogCell& cell, Rect rect,
                    Brush fill, Pen pen);
/// Marks a record that differs from the leader's, or that was sent to another partition.
void mark_inconsistency(StageParts& parts, const ReplicaView& replica, core::Offset offset,
                        Rect card);
/// Each group that there may be has a place for a band at the right of a row.
double room_for_readers(const StageParts& parts);
/// Who of a group reads the partition: a band in that member's color, at the leader.
void draw_readers(StageParts& parts, trace::Partition partition, const std::string& name,
                  Rect room);

}  // namespace brokerscope::sim::scene
