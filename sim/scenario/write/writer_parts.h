#pragma once
// Pieces that the files of the writer share.

#include "sim/scenario/format/binding.h"
#include "sim/scenario/scenario.h"

namespace brokerscope::sim::scenario {

/// Sets the keys of a send entry in `map`.
WrittenMap& write_send(WrittenMap& map, const Send& send);
WrittenMap& write_topic(WrittenMap& map, const Topic& topic);

}  // namespace brokerscope::sim::scenario
