#pragma once
// What became of every transactional batch, by the markers in the final logs: the first marker of
// its producer after it decides it, whichever transaction that marker was meant for.

#include "sim/judge/check/checks.h"

#include <cstdint>
#include <map>
#include <tuple>
#include <vector>

namespace brokerscope::sim {

class TransactionFates {
public:
    enum class Fate : std::uint8_t {
        visible,  ///< committed, or not in a transaction
        aborted,
        open,
        marker,
    };
    /// A batch of a transaction in a final log.
    struct Part {
        TransactionIndex transaction = no_transaction;
        PartitionIndex partition = core::FlatMap::none;  ///< none: offsets in __consumer_offsets
        core::Offset offset;
        BatchIndex batch = core::FlatMap::none;
        const TransactionHistory::Marker* marker = nullptr;  ///< that decided it

        Fate fate() const {
            return marker == nullptr     ? Fate::open
                   : marker->fact.commit ? Fate::visible
                                         : Fate::aborted;
        }
    };

    explicit TransactionFates(const ClientHistory& history) : history_(history) {}
    /// Reads whole batches of one log, in order. Batches that it has read before keep their fate.
    void read(trace::Partition name, PartitionIndex partition, const std::vector<Reading>& log);

    Fate of(PartitionIndex partition, const Reading& reading) const;
    /// Null if the reading is not of a transactional batch in a final log.
    const Part* part(PartitionIndex partition, const Reading& reading) const;
    /// In the order of each log.
    const std::vector<Part>& parts() const { return parts_; }
    /// The part that holds the last stable offset of a partition back, or null.
    const Part* first_open(PartitionIndex partition) const;

private:
    const ClientHistory& history_;
    std::vector<Part> parts_;
    std::map<std::tuple<PartitionIndex, core::Offset, BatchIndex>, std::size_t> by_place_;
    std::map<PartitionIndex, std::size_t> first_open_;
};

}  // namespace brokerscope::sim
