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

/// The minor version of the release that wrote a trace, up to 0.4.0; 1 before 0.1.0. Their scenario
/// text can mean something else than that of later releases, for which it is 0.
std::int64_t early_release_of(const TraceHeader& header);

}  // namespace brokerscope::sim
