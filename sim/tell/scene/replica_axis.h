#pragma once
// Which offsets of a partition have a place on the stage. All its replicas share the axis, so that
// they can be compared by eye; where there are more offsets than places, some are left out:
//
//   ⋮ 3 ⋮ 8 9 10      what a lesson speaks of, the last record that each replica has, and records
//                     that lie there twice always stay; then the newest
//
// The first place that is free shows where the next record will lie. Where all that a log holds has
// room, so has the last of what was deleted from it. A lost record stays at its offset until
// another record takes it. Then it moves to a tray after the last offset, so that no record is
// displaced.

#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/moment.h"

#include <cstddef>
#include <optional>
#include <vector>

namespace brokerscope::sim::scene {

struct ReplicaAxis {
    std::vector<core::Offset> shown;  ///< ascending, not empty; also behind the end of the log
    bool is_cut = false;              ///< there are records before the first
    std::vector<Ghost> ghosts{};      ///< the last ones, if not all have room
    std::size_t ghosts_hidden = 0;
    bool has_tray = false;  ///< the ghosts have places of their own, after the last offset

    std::optional<std::size_t> place_of(core::Offset offset) const;
    /// Left of which place (or behind the last) a boundary stands: what lies below it is left of
    /// it.
    std::optional<std::size_t> boundary(core::Offset offset) const;
    /// Offsets are left out between this place and the one before.
    bool gap_before(std::size_t place) const {
        return place > 0 ? shown[place] - shown[place - 1] > 1 : is_cut;
    }
};

/// How many places would show all that its replicas hold, the last deleted one and the next free
/// one, and its lost records.
std::size_t places_for_all(const Moment& moment, trace::Partition partition);
/// The most that any partition needs, for `Look::places`.
std::size_t places_for_all(const Moment& moment);
/// Pre: `places` is not 0.
ReplicaAxis axis_of(const Moment& moment, const Look& look, trace::Partition partition,
                    std::size_t places);

}  // namespace brokerscope::sim::scene
