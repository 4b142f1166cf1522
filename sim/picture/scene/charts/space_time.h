#pragma once
// Space and time: a column a node, time runs downwards, every message is an arrow from when it left
// to when it arrived. What happened before what can be read off by following the arrows.
//
//   A row is an instant at which something visible happened, however long it was until the next:
//   what takes microseconds and what takes seconds is equally easy to read; the clock stands at the
//   left. The last row is the latest; what does not fit above is left out, and said so.
//
//   arrow             a request; thin: its answer      × before its goal   it was lost
//   broken line       it is on its way                 dot, words   something happened in a node
//   dashed column     no process                       Fetch requests are not drawn, their answers
//   are

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

#include <span>

namespace brokerscope::sim::scene {

/// Does an event have a place in this picture?
bool is_in_space_time(const trace::Event& event);

/// `story`: events up to the cursor, ascending; those that have no place here are left out.
/// Entities: `node:…`, `message:N`, `event:N`.
DrawList space_time(const Moment& moment, const Look& look, std::span<const trace::Event> story);

}  // namespace brokerscope::sim::scene
