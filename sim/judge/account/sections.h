#pragma once
// The rows of the account: which records each reader should get from each topic, and how they
// ended. The totals, the side effects and the list of records are all made from these rows.

#include "sim/judge/account/intended_records.h"
#include "sim/judge/account/reader_ends.h"

#include <algorithm>
#include <deque>

namespace brokerscope::sim {

/// The rows of one `AccountEntry`.
struct Section {
    std::string topic;   ///< empty: direct calls
    std::string reader;  ///< empty: the log
    /// The parts of the group that read the topic. Polls count only if none of them processes it.
    std::vector<const ReaderEnds*> workers = {};
    std::vector<PartitionIndex> partitions = {};
    std::span<const UnbatchedRecords> unbatched = {};
    std::size_t entry = SIZE_MAX;  ///< its place in the account; it has none without records
};

class Sections {
public:
    /// `scopes` has the groups and their parts. All arguments must outlive it.
    Sections(const scenario::Scenario& scenario, const Evidence& evidence,
             std::span<const Scope> scopes, const CheckResults& checks, const Incidents& incidents,
             std::span<const FaultRow> faults);
    Sections(const Sections&) = delete;
    Sections& operator=(const Sections&) = delete;

    const scenario::Scenario& scenario;
    const Evidence& evidence;
    const Incidents& incidents;

    /// Ordered by topic, as the scenario declares them.
    const std::vector<Section>& all() const { return sections_; }
    const SendEnds& sends() const { return sends_; }
    std::int64_t total_of(const Section& section) const;

    /// Calls `visit(record, end)` for the section's records that got into a batch, as they ended
    /// for one worker. A null `worker` stands for the log.
    void for_each_row(const Section& section, const ReaderEnds* worker, auto&& visit) const {
        for (const PartitionIndex partition : section.partitions)
            if (worker == nullptr || worker->scope().partitions.contains(partition))
                records_.for_each(partition, [&](RecordSlot record) {
                    visit(record, worker != nullptr ? worker->of(record) : in_log(record));
                });
    }

    /// Calls `visit(record, end, worker)` for each of them once. Every side effect of a group has
    /// to happen, so the worker with the worst end counts.
    void for_each_row(const Section& section, auto&& visit) const {
        for (const PartitionIndex partition : section.partitions) {
            const std::vector<const ReaderEnds*> workers = workers_of(section, partition);
            records_.for_each(partition, [&](RecordSlot record) {
                const ReaderEnds* worst = nullptr;
                RecordEnd end = workers.empty() ? in_log(record) : RecordEnd::once;
                for (const ReaderEnds* worker : workers)
                    if (const RecordEnd own = worker->of(record); worst == nullptr || own > end) {
                        worst = worker;
                        end = own;
                    }
                visit(record, end, worst);
            });
        }
    }

private:
    using PartitionsByTopic = std::map<std::string_view, std::vector<PartitionIndex>>;

    void add_reader(const Scope& group, std::span<const Scope> scopes, const CheckResults& checks);
    void add_logs();
    void put_in_order();
    std::string_view topic_of(PartitionIndex partition) const;
    std::span<const UnbatchedRecords> unbatched_in(std::string_view topic) const;
    static std::vector<const ReaderEnds*> workers_of(const Section& section,
                                                     PartitionIndex partition);
    RecordEnd in_log(RecordSlot record) const;

    SendEnds sends_;
    IntendedRecords records_;
    std::deque<ReaderEnds> workers_;
    std::vector<Section> sections_;
};

}  // namespace brokerscope::sim
