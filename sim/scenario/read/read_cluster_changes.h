#pragma once
// Reads the actions that reconfigure a running cluster. Internal to sim/scenario.

#include "sim/scenario/fault_spec.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/read/names.h"

namespace brokerscope::sim::scenario {

void complete_set_config(SetConfig& set, const ShapedValue& view, const DeclaredNames& names);
void check_reassign(const Reassign& move, const ShapedValue& view, const DeclaredNames& names);

}  // namespace brokerscope::sim::scenario
