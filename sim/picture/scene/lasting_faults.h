#pragma once
// The faults that are in force at the cursor, with what the scenario or a person wrote: a trace
// tells only a fault's word and its target.

#include "sim/picture/scene/moment.h"

#include <string>
#include <vector>

namespace brokerscope::sim::scene {

/// As much of a moment as its faults need. A live run has no more.
struct FaultMoment {
    const scenario::Scenario& scenario;
    const ClusterView& view;
    std::span<const scenario::Fault> edits;
};

struct LastingFault {
    const FaultView* seen = nullptr;
    const scenario::Action* action = nullptr;  ///< of `one.of` the one that was drawn
};

/// Those that have fired and not ended, by number. What was done at once is among them.
std::vector<LastingFault> lasting_faults(const FaultMoment& moment);

}  // namespace brokerscope::sim::scene
