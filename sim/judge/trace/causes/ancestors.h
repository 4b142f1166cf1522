#pragma once
// A search of the causal graph along chosen edges. The whole cone of an event is most of the run.

#include "sim/judge/trace/causes/causal_graph.h"

#include <functional>
#include <vector>

namespace brokerscope::sim {

/// `place`, and what led to it through the edges that `follows` accepts, nearest first.
std::vector<Place> ancestors(const CausalGraph& graph, Place place,
                             const std::function<bool(const InEdge&)>& follows);

}  // namespace brokerscope::sim
