#pragma once
// How a fault ends.

#include "sim/scenario/scenario.h"

namespace brokerscope::sim::scenario {

/// Whether the fault is meant to last for a given time, or until a given event.
inline bool has_own_end(const Fault& fault) {
    return std::holds_alternative<Latency>(fault.end) ||
           std::holds_alternative<UntilEvent>(fault.end);
}

}  // namespace brokerscope::sim::scenario
