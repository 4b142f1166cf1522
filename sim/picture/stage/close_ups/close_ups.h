#pragma once
// The layers that take the place of the logs, and the menu that switches layers.

#include "sim/picture/stage/pad.h"

namespace brokerscope::sim::stage {

inline constexpr Size close_up_least{600, 330};

/// The controllers with their roles, votes and metadata logs.
void draw_quorum(Pad& pad, Rect area);
/// How long the first producer waits for each piece of work, and when that work is done.
void draw_calls(Pad& pad, Rect area);
/// The buffers that a batch passes from a broker's disk to a consumer.
void draw_copies(Pad& pad, Rect area);
/// A share group: the holder, lock timer and delivery count of each record.
void draw_locks(Pad& pad, Rect area);

/// False: none of them is on, and nothing is drawn.
bool draw_close_up(Pad& pad, Rect area);
bool has_close_up(const Source& source);
/// Those that are not in the picture yet, so that a fault can still be aimed at them.
void draw_other_nodes(Pad& pad, Rect line);

/// From the top left corner of `area`. It offers only layers that can show something in this run.
/// Returns where it ends.
double draw_layer_menu(Pad& pad, Rect area);

}  // namespace brokerscope::sim::stage
