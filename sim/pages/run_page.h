#pragma once
// A run of a scenario or from a trace file, as a page: play it, act in it, check and explain it.

#include "sim/pages/page.h"
#include "sim/pages/run_files.h"

#include <memory>
#include <string>

namespace brokerscope::sim::web {

/// `place` may have a `variant`, and `at`, a time in nanoseconds at which the run is paused.
Result<std::unique_ptr<Page>> open_run(const Source& source, const Json& place,
                                       const Context& context);
Result<std::unique_ptr<Page>> open_trace(const std::string& path, const Context& context);

}  // namespace brokerscope::sim::web
