#pragma once
// A message's number holds for one run of one release. An action that leaves its run, into a file
// or into a changed run, names the message by meaning instead: "120 µs after broker-1 sends its
// third Produce response to shop".

#include "sim/judge/trace/trace_store.h"
#include "sim/scenario/scenario.h"

#include <vector>

namespace brokerscope::sim {

/// `faults`, each with the same effect on the run of `scenario` that `trace` shows. Only those
/// change that have affected a message which they name by number.
std::vector<scenario::Fault> portable(std::vector<scenario::Fault> faults,
                                      const scenario::Scenario& scenario, TraceReader trace);

/// The place of the event that starts the main phase. Triggers count their matches from there.
std::size_t start_of_main_phase(TraceReader& trace);

}  // namespace brokerscope::sim
