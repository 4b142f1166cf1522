#pragma once
// The records that the applications meant to send, by topic. The trace has those that got to
// send(), and the scenario has the rest.

#include "sim/events/fault_row.h"
#include "sim/judge/account/send_ends.h"

#include <map>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// Consecutive records of one client that got into no batch, so they end alike for every reader.
struct UnbatchedRecords {
    std::string client;
    std::optional<ClientIndex> client_index;  ///< only if the history has these very records
    std::int64_t first = 0;                   ///< 0: they have no numbers, or those are not known
    std::int64_t count = 0;
    RecordEnd end = RecordEnd::unsent;
};

void count_records(CountedRecords& counted, const UnbatchedRecords& some);

struct IntendedRecords {
    /// Consecutive records of one client.
    struct Range {
        ClientIndex client = 0;
        std::uint32_t count = 0;
        std::int64_t first = 0;
    };
    struct InPartition {
        std::int64_t count = 0;
        std::vector<Range> ranges;
    };
    /// Those that got into a batch. A processor's attempts to emit one result are one record: the
    /// attempt that got furthest.
    std::vector<InPartition> by_partition;
    /// Results of which several attempts are in the log.
    std::set<RecordSlot> emitted_again;
    /// The others, by topic. Direct calls have the empty topic.
    std::map<std::string, std::vector<UnbatchedRecords>, std::less<>> unbatched;

    void for_each(PartitionIndex partition, auto&& visit) const {
        for (const Range& range : by_partition[partition].ranges)
            for (std::int64_t n = range.first; n < range.first + range.count; ++n)
                visit(RecordSlot{range.client, n});
    }
};

IntendedRecords intended_records(const scenario::Scenario& scenario, const Evidence& evidence,
                                 const SendEnds& ends, std::span<const FaultRow> faults);

}  // namespace brokerscope::sim
