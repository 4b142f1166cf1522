#pragma once
// Which product this is, for the headers of traces: a trace hash is promised for equal lines here.

#include "core/base/behavior_level.h"
#include "sim/judge/trace/trace_file.h"

#include <optional>
#include <string_view>

namespace brokerscope::sim {

/// `0.1.0`.
std::string_view product_version();

/// `product`, `codecs` and the behavior level filled in, all else empty.
TraceHeader this_product();

/// The level of the release that wrote the trace or journal; nothing if it is a later one's.
std::optional<core::BehaviorLevel> behavior_level_of(const TraceHeader& header);

}  // namespace brokerscope::sim
