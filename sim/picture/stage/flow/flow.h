#pragma once
// The flow layer: one way that records take, from a producer through topics and consumers to what
// is done with them. It leaves out replicas and messages, so its cards can be large.

#include "sim/picture/stage/board/boxes.h"

namespace brokerscope::sim::stage {

struct Station {
    /// With one, the box is that node. Several are listed in it.
    std::vector<std::string> nodes = {};
    Icon icon = Icon::none;
    std::string title = {};   ///< empty: the name of its node
    std::string entity = {};  ///< if it is no node
    std::string note = {};    ///< below the title
    std::string count = {};   ///< next to the title
    bool is_harmed = false;   ///< `count` is about harm
    /// Each is one line of cards. In a log, a card's `serial` is its offset.
    std::vector<Shelf> rows = {};
    bool has_offsets = false;
    /// The cards that it keeps room for. That does not change while the run plays.
    std::size_t places = 1;
    std::optional<Code> code = {};
    Rect rect = {};
};

/// A client, and where its records go.
struct Leg {
    Station actor;
    std::optional<Station> store = {};  ///< nothing: it calls the next client directly
    std::string refusal = {};           ///< why calls to that client have failed
};

/// Of several ways, the one that the problem is about, or else the longest. Empty if there is none.
std::vector<Leg> flow_of(const Pad& pad);

/// The sizes at which it can still be read: on one line, and with a line for each leg.
std::array<Size, 2> least_sizes(const std::vector<Leg>& legs);
void draw_flow(Pad& pad, std::vector<Leg> legs, Rect area);

}  // namespace brokerscope::sim::stage
