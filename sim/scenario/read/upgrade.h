#pragma once
// Scenario text of earlier releases, rewritten so that it says today what it meant then. Nothing
// else knows those releases' defaults, and the simulator has only today's behavior.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/yaml/document.h"

#include <cstdint>

namespace brokerscope::sim::scenario {

/// Writes the old defaults into `document` as explicit settings. `release` is the minor version of
/// the release that stored it, or 0 if that is unknown. The text's own `behavior.level`, which
/// release 0.4.0 wrote, takes precedence. Pre: it is one variant, with all its changes applied.
void upgrade_scenario(Node& document, std::int64_t release, Diagnostics& diagnostics);

/// The part of that for a list of faults. Up to release 0.4.0, the GUI saved an action with the
/// time and the `step` of the event that it followed. Each such action gets a remark.
void upgrade_faults(Node& faults, Diagnostics& diagnostics);

/// Up to release 0.3.0, `show` printed a replication factor of 3 for the internal topics of a
/// cluster with fewer brokers, although it ran with a lower one. Whether `config` has exactly the
/// keys that one of those releases printed.
bool is_output_of_an_earlier_show(const Settings& config);

}  // namespace brokerscope::sim::scenario
