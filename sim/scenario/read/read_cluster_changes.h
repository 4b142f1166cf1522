#pragma once
// Reads the actions that reconfigure a running cluster. Internal to sim/scenario.

#include "sim/scenario/fault_spec.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/read/names.h"

namespace brokerscope::sim::scenario {

SetConfig read_set_config(const ShapedValue& view, const DeclaredNames& names);
Reassign read_reassign(const ShapedValue& view, const DeclaredNames& names);

}  // namespace brokerscope::sim::scenario
