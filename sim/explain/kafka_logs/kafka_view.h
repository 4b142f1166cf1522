#pragma once
// What an operator of a real cluster would see: Kafka's log lines and JMX metrics.

#include "sim/explain/explanation.h"
#include "sim/explain/history/history.h"
#include "sim/explain/text/words.h"

#include <set>

namespace brokerscope::sim::narrative {

/// The part of a run whose log lines are shown.
struct Slice {
    std::set<trace::Name> nodes;
    std::set<trace::Partition> partitions;
    std::set<Place> lives;  ///< the events of the example's records
    std::set<Place> steps;
    Place until = 0;
};
Slice slice_of(const Evidence& run, const std::vector<RecordId>& records, const History& history);

/// The lines that Kafka 4.1 logs for the nodes and partitions of a slice, at its default levels.
std::vector<LogLine> log_lines(TraceReader& reader, const Slice& slice, const Words& words);

/// Kafka's metrics that changed during the run.
std::vector<MetricMove> metric_moves(const Explainable& what);

/// Fills in `logs`, `logs_note` and `metrics`.
void add_kafka_view(const Explainable& what, const Slice& slice, const History& history,
                    const Words& words, Explanation& made);

}  // namespace brokerscope::sim::narrative
