#pragma once
// Writes the program's input: before it starts, when it first fetches a late topic, or part by part
// (storms.h).

#include "sim/crash_test/trial/history.h"
#include "sim/crash_test/trial/processing_watch.h"

namespace brokerscope::sim::crash_test {

class InputWriter {
public:
    InputWriter(TrialContext& trial, Instances& instances, History& history, FaultAim& aim,
                ProcessingWatch& processing)
        : trial_(trial),
          instances_(instances),
          history_(history),
          aim_(aim),
          processing_(processing) {
        for (const std::string& topic : trial.plan.late_topics) unwritten_[topic];
    }

    /// In simulated time, before the program starts.
    void write_input();

    bool is_unwritten(const std::string& topic) const { return unwritten_.contains(topic); }
    bool has_unwritten_topics() const { return !unwritten_.empty(); }
    /// The program has begun to fetch this many partitions of a late topic.
    void note_late_fetch(const std::string& topic, std::int64_t partitions);
    void write_overdue_topics();

    /// From 1; 0 before the first.
    int part() const { return part_; }
    bool has_next_part() const { return part_ < std::ssize(parts_); }
    /// Writes the next part now, or when the program fetches if the fault is at a Fetch.
    void begin_part();
    bool awaits_fetch() const { return part_due_.has_value(); }
    void write_part_for(const ClientRequest& fetch);
    void write_overdue_part();
    /// The part of each record that has been written in one.
    std::map<std::pair<core::TopicPartition, core::Offset>, int> parts_by_offset() const;

private:
    void divide_input();
    void write_file_input(const std::string& topic);
    void write_part();

    TrialContext& trial_;
    Instances& instances_;
    History& history_;
    FaultAim& aim_;
    ProcessingWatch& processing_;
    /// Late topics that have no input yet, and when they get it at the latest.
    std::map<std::string, std::optional<Seconds>> unwritten_;
    std::vector<std::vector<StoredRecord>> parts_;
    int part_ = 0;
    /// The part waits for a Fetch, so that this finds records, but no longer than until then.
    std::optional<Seconds> part_due_;
};

}  // namespace brokerscope::sim::crash_test
