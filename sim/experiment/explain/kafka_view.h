#pragma once
// What an operator of a real cluster would see: Kafka's log lines and JMX metrics.

#include "sim/experiment/explain/slice.h"

namespace brokerscope::sim::narrative {

/// The lines that Kafka 4.1 logs for the nodes and partitions of a slice, at its default levels.
std::vector<LogLine> log_lines(TraceReader& reader, const Slice& slice, const Words& words);

/// Kafka's metrics that changed during the run.
std::vector<MetricMove> metric_moves(const Explainable& what);

}  // namespace brokerscope::sim::narrative
