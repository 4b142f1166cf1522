#pragma once
// A message's number and an event's time hold for one run of one release. An action that leaves its
// run, into a file or into a changed run, names its place by meaning instead: "120 µs after
// broker-1 sends its third Produce response to shop", or "1 ns after the third charge".

#include "sim/judge/trace/trace_store.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <vector>

namespace brokerscope::sim {

/// Which actions are stated relative to a *landmark*, the latest step of a record before them.
enum class Relative : std::uint8_t {
    on_events,  ///< those taken with the cursor on an event; others keep a time that people can
                ///< read
    always
};

/// `faults`, each with the same effect on the run of `scenario` that `trace` shows.
std::vector<scenario::Fault> portable(std::vector<scenario::Fault> faults,
                                      const scenario::Scenario& scenario, TraceReader trace,
                                      Relative relative = Relative::on_events);

}  // namespace brokerscope::sim
