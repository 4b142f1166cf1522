#pragma once
// The plan that an operator would give to kafka-reassign-partitions to change a topic's replication
// factor. It keeps the leaders and copies as little as possible.

#include "sim/judge/view/cluster_view.h"

#include <vector>

namespace brokerscope::sim::sandbox {

/// For each partition, `replicas` of the brokers 1 to `brokers`. Pre: there are that many.
std::vector<std::vector<int>> plan_assignment(const ClusterView& view, trace::Name topic,
                                              int partitions, int replicas, int brokers);

}  // namespace brokerscope::sim::sandbox
