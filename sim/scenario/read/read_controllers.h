#pragma once
// Reads the controller quorum of a cluster, and rejects one that cannot work as written.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/scenario.h"

#include <vector>

namespace brokerscope::sim::scenario {

/// `view` is the map `cluster`. Pre: the settings and the brokers of `cluster` have been read.
std::vector<Controller> read_controllers(const ShapedValue& view, const Cluster& cluster,
                                         Diagnostics& diagnostics);

}  // namespace brokerscope::sim::scenario
