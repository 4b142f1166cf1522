#pragma once
// A run that real programs take part in, for who watches and steers it while it goes on.

#include "sim/judge/trace/files/trace_file.h"
#include "sim/scenario/scenario.h"

#include <expected>
#include <string>

namespace brokerscope::sim {

class Run;

/// A scenario that runs as `run` did up to now, with who came and what they did; then nobody comes
/// any more. Pre: `run` is open to the outside, and keeps its inputs.
scenario::Scenario what_happened(Run& run);

/// Does it to `run` at once, so that a recording has it.
void act_now(Run& run, scenario::Action action, scenario::End end);

/// Writes the recording of `run`, which has ended, be it the served one or its replay. `header` has
/// its scenario. Error: a sentence that names the file.
std::expected<void, std::string> save_recording(const std::string& path, TraceHeader header,
                                                Run& run);

/// Without the programs that came, their topics, and what was done meanwhile.
scenario::Scenario before_anybody_came(const scenario::Scenario& scenario);

}  // namespace brokerscope::sim
