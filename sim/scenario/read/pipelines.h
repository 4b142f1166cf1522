#pragma once
// Checks the paths that records take through processors with `emit`.

#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/scenario.h"

#include <vector>

namespace brokerscope::sim::scenario {

/// The checks treat an emitted record as the record that it came from. They could not tell two
/// results of one record from a duplicate, so a record may reach each topic on one path only.
/// `view` is the scenario's `clients`.
void check_pipelines(const ShapedValue& view, const std::vector<Client>& clients,
                     Diagnostics& diagnostics);

}  // namespace brokerscope::sim::scenario
