#pragma once
// Up to release 0.3.0, `show` printed a replication factor of 3 for the internal topics of a
// cluster with fewer brokers, although it ran with a lower one. Such files must keep their meaning.

#include "sim/scenario/settings.h"

namespace brokerscope::sim::scenario {

/// Whether `config` has exactly the keys that one of those releases printed.
bool is_output_of_an_earlier_show(const Settings& config);

}  // namespace brokerscope::sim::scenario
