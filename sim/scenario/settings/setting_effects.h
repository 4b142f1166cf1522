#pragma once
// Warnings about valid cluster settings that have no effect, or with which Kafka cannot work.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/scenario.h"

namespace brokerscope::sim::scenario {

/// `view` is the scenario's `cluster`.
void remark_on_cluster_settings(const ShapedValue& view, const Scenario& scenario,
                                Diagnostics& diagnostics);

/// False if the settings keep Kafka from creating or writing the coordinators' internal topic.
bool can_coordinate_groups(const Cluster& cluster);
bool can_coordinate_share_groups(const Cluster& cluster);
bool can_coordinate_transactions(const Cluster& cluster);

}  // namespace brokerscope::sim::scenario
