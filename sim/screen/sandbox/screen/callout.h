#pragma once
// The callout beside the board: what happened to a record, what a search or a retry has shown, or
// why the cluster makes no progress.

#include "sim/screen/sandbox/screen/pad.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::sandbox {

/// For the subject of the view state.
std::optional<Callout> callout_of(const Pad& pad);
/// For the first blockage on the board, or else for a rebalance. It lasts as long as its cause.
std::optional<Callout> blockage_callout(const Pad& pad);

}  // namespace brokerscope::sim::sandbox
