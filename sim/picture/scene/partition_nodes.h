#pragma once
// Which nodes have to do with one partition, for pictures that leave out the others.

#include "sim/picture/scene/moment.h"

#include <vector>

namespace brokerscope::sim::scene {

/// Whether it writes or reads the topic. A real client declares neither, and so may.
bool uses_topic(const scenario::Client& client, std::string_view topic);

/// Its replicas, the clients of its topic, and the controllers. Empty if there is no such
/// partition now.
std::vector<trace::Name> nodes_of(std::string_view partition, const Moment& moment);

}  // namespace brokerscope::sim::scene
