#pragma once
// A part of the causal graph for Graphviz: a column (cluster) a node, edges named by their join or
// by the message that carried it.

#include "sim/judge/trace/causes/causal_graph.h"
#include "sim/judge/trace/trace_store.h"

#include <span>
#include <string>

namespace brokerscope::sim {

/// The entries at `places` (ascending) and the edges between them.
std::string export_dot(TraceReader& reader, const CausalGraph& graph,
                       std::span<const Place> places);

}  // namespace brokerscope::sim
