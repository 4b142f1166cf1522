#pragma once
// Assigns the identities of batch_identity.h in one pass over a trace; private to `TraceIndex`.

#include "core/base/flat_map.h"
#include "sim/judge/trace/causes/trace_index.h"

#include <map>
#include <optional>
#include <vector>

namespace brokerscope::sim {

class BatchIdentifier {
public:
    /// Maps other names of a batch to its identity: the content after recompression or compaction,
    /// and the key of an event or a log position whose content suggests another batch.
    using Aliases = std::map<trace::ContentHash, trace::ContentHash>;
    /// The number of a producer batch with one content.
    using Id = std::uint32_t;
    static constexpr Id unknown = core::FlatMap::none;

    BatchIdentifier(Aliases& aliases, const TraceReader& reader)
        : aliases_(aliases), reader_(reader) {}

    /// `retried`: the result for the batch's previous attempt, if that had the same content.
    Id on_sent(const trace::Event& event, const trace::BatchSent& fact, Id retried);
    Id on_recompressed(Place place, const trace::Event& event,
                       const trace::BatchRecompressed& fact);
    Id on_appended(Place place, const trace::Event& event, const trace::BatchAppended& fact);
    /// `held`: the batch in the replica's log, if it is known.
    Id on_compacted(const trace::Event& event, const trace::RecordsCompacted& fact, Id held);
    /// A consumer or the audit read the batch at `base`. Returns its identity.
    trace::ContentHash on_read(const trace::Event& event, trace::Partition partition,
                               core::Offset base, core::LeaderEpoch epoch,
                               trace::ContentHash content);

    /// Bytes that no client sent, such as a group's offsets, are identified by their content.
    trace::ContentHash identity(Id batch, trace::ContentHash content) const {
        return batch == unknown ? content : identities_[batch];
    }

    static trace::ContentHash key_of(trace::EventId event);
    static trace::ContentHash key_of(trace::Partition partition, core::Offset base,
                                     core::LeaderEpoch epoch, trace::ContentHash content);

private:
    void add_content(Id batch, trace::Partition partition, trace::ContentHash content);
    Id latest_with(trace::Partition partition, trace::ContentHash content) const;
    Id being_written(Place place, trace::Name leader, trace::Partition partition, core::Offset base,
                     trace::ContentHash content);
    void publish(trace::ContentHash key, Id batch, trace::ContentHash content);

    Aliases& aliases_;
    const TraceReader& reader_;
    std::optional<TraceReader> ahead_;  // reading invalidates the event of `reader_`
    std::vector<trace::ContentHash> identities_;
    core::FlatMap first_;      // by content
    core::FlatMap latest_;     // by content and partition, for the contents of several batches
    core::FlatMap requested_;  // by client, correlation ID and partition
    core::FlatMap stored_;     // by log position
};

}  // namespace brokerscope::sim
