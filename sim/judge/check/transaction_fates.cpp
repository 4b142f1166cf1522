#include "sim/judge/check/transaction_fates.h"

#include <algorithm>

namespace brokerscope::sim {

void TransactionFates::read(trace::Partition name, PartitionIndex partition,
                            const std::vector<Reading>& log) {
    const TransactionHistory& transactions = history_.transactions();
    std::map<core::ProducerId, std::vector<std::size_t>> open;
    for (const Reading& reading : log) {
        const TransactionHistory::Place place{name, reading.batch_offset, reading.content};
        if (const auto* marker = transactions.marker_at(place)) {
            if (const auto decided = open.extract(marker->fact.producer_id))
                for (const std::size_t index : decided.mapped()) parts_[index].marker = marker;
            continue;
        }
        Part part{.partition = partition, .offset = reading.batch_offset};
        if (partition == core::FlatMap::none) {
            part.transaction = transactions.offsets_at(place);
        } else if (const auto batch =
                       history_.batch_at(partition, reading.batch_offset, reading.content)) {
            part.batch = *batch;
            part.transaction = history_.batches()[*batch].transaction;
        }
        if (part.transaction == no_transaction) continue;
        if (partition != core::FlatMap::none &&
            !by_place_.try_emplace({partition, part.offset, part.batch}, parts_.size()).second)
            continue;
        open[transactions.all()[part.transaction].as.producer_id].push_back(parts_.size());
        parts_.push_back(part);
    }
    for (const auto& [producer, undecided] : open) {
        std::size_t& first = first_open_.try_emplace(partition, undecided.front()).first->second;
        first = std::min(first, undecided.front());
    }
}

const TransactionFates::Part* TransactionFates::part(PartitionIndex partition,
                                                     const Reading& reading) const {
    const auto batch = history_.batch_at(partition, reading.batch_offset, reading.content);
    const auto found =
        batch ? by_place_.find({partition, reading.batch_offset, *batch}) : by_place_.end();
    return found == by_place_.end() ? nullptr : &parts_[found->second];
}

TransactionFates::Fate TransactionFates::of(PartitionIndex partition,
                                            const Reading& reading) const {
    const TransactionHistory& transactions = history_.transactions();
    if (reading.control ||
        transactions.marker_at(
            {history_.partitions()[partition], reading.batch_offset, reading.content}) != nullptr)
        return Fate::marker;
    if (const Part* known = part(partition, reading)) return known->fate();
    const auto batch = history_.batch_at(partition, reading.batch_offset, reading.content);
    return batch && history_.batches()[*batch].transaction != no_transaction ? Fate::open
                                                                             : Fate::visible;
}

const TransactionFates::Part* TransactionFates::first_open(PartitionIndex partition) const {
    const auto first = first_open_.find(partition);
    return first == first_open_.end() ? nullptr : &parts_[first->second];
}

}  // namespace brokerscope::sim
