#pragma once
// Which product this is, for the headers of traces: a trace hash is promised for equal lines here.

#include "sim/judge/trace/files/trace_file.h"

#include <cstdint>
#include <string_view>

namespace brokerscope::sim {

/// `0.1.0`.
std::string_view product_version();

/// `product` and `codecs` filled in, all else empty.
TraceHeader this_product();

/// 1 for a trace of release 0.1.0 or earlier, and 2 for one of 0.2.0. Those had other defaults than
/// all later releases, for which it is 0.
std::int64_t early_release_of(const TraceHeader& header);

}  // namespace brokerscope::sim
