#pragma once
// Traces of release 0.1.0, whose defaults and events differ from today's in a few known ways.

#include "sim/judge/trace/trace_file.h"

namespace brokerscope::sim {

inline bool is_by_release_0_1_0(const TraceHeader& header) {
    return header.product == "brokerscope 0.1.0";
}

}  // namespace brokerscope::sim
