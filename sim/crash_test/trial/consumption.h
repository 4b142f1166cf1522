#pragma once
// What the program has fetched and committed, compared with what there is.

#include "sim/crash_test/trial/input_writer.h"

namespace brokerscope::sim::crash_test {

class Consumption {
public:
    Consumption(TrialContext& trial, Instances& instances, History& history,
                ProcessingWatch& processing, InputWriter& input)
        : trial_(trial),
          instances_(instances),
          history_(history),
          processing_(processing),
          input_(input) {}

    /// Before the program starts.
    void note_initial_ends();
    /// Returns true if the response will have records.
    bool note_fetch(Instance& instance, const ClientRequest& request);
    bool note_share_fetch(Instance& instance, const ClientRequest& request);

    const std::set<core::TopicPartition>& fetched() const { return fetched_; }
    bool has_read_all();
    bool has_committed_all();
    std::int64_t committed_total() const;
    /// The partitions that it has not read to their end, as text.
    std::string backlog();
    std::set<std::string> unfinished_topics();

    /// Records in the baseline what the reference run has read and committed.
    void complete_baseline();
    /// Lists the input records in the outcome, with how far each has got.
    void read_inputs();

private:
    void note_start_offset(const Instance& instance, const core::TopicPartition& partition,
                           core::Offset offset);
    bool has_read(const core::TopicPartition& partition);

    TrialContext& trial_;
    Instances& instances_;
    History& history_;
    ProcessingWatch& processing_;
    InputWriter& input_;
    std::set<core::TopicPartition> fetched_;
    std::map<core::TopicPartition, core::Offset> fetched_to_;  ///< the furthest position
    std::map<core::TopicPartition, core::Offset> initial_ends_;
};

}  // namespace brokerscope::sim::crash_test
