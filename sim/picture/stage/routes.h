#pragma once
// The ways between nodes, the messages on them, and the faults that block them.

#include "sim/picture/stage/pad.h"

#include <functional>

namespace brokerscope::sim::stage {

struct Board;

using Path = std::vector<Point>;
/// The corners of the way, or nothing if it is not in the picture. `cargo` may be null.
using Router =
    std::function<Path(const std::string& from, const std::string& to, const Cargo* cargo)>;

/// Both outlive it.
Router router_of(const Source& source, const Board& board);

/// Pre: two corners at least.
Path rounded(const Path& corners);

/// An idle connection is not drawn, but it can be selected.
void draw_links(Pad& pad, const Router& router);
/// Each with a trail that is solid behind and dotted ahead. Without `has_cards`, each is a dot.
void draw_parcels(Pad& pad, const Router& router, Rect area, bool has_cards);

}  // namespace brokerscope::sim::stage
