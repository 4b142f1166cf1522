// Cycles among committed transactions (Adya's G0 and G1c): write-cycle, read-cycle. Each strongly
// connected component with more than one transaction counts once.

#include "sim/judge/check/evidence.h"

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/strong_components.hpp>

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace {

using Graph = boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS>;
using Part = TransactionFates::Part;
/// The committed batches of each partition, by offset.
using Writes = std::map<trace::Partition, std::vector<const Part*>>;

void add_cycles(const Evidence& evidence, const Graph& graph, Check check, CheckResults& results) {
    std::vector<std::size_t> component(boost::num_vertices(graph));
    const std::size_t count = boost::strong_components(graph, component.data());
    std::vector<std::vector<TransactionIndex>> members(count);
    for (TransactionIndex index = 0; index < component.size(); ++index)
        members[component[index]].push_back(index);
    std::erase_if(members, [](const auto& cycle) { return cycle.size() < 2; });
    std::ranges::sort(members);
    for (const std::vector<TransactionIndex>& cycle : members) {
        Witness witness = witness_of(evidence.history, cycle[1]);
        const std::vector<RecordSlot> other = witness_of(evidence.history, cycle[0]).records;
        witness.records.insert(witness.records.begin(), other.begin(), other.end());
        const std::string producer(evidence.names.text(witness.producer));
        evidence.add(results, check, producer, std::move(witness));
    }
}

/// A transaction has read what lies between its group's previous offset and its own.
Graph reads_from(const std::vector<Transaction>& all, const Writes& writes) {
    Graph graph(all.size());
    std::map<std::pair<trace::Name, trace::Partition>, core::Offset> committed;
    for (TransactionIndex reader = 0; reader < all.size(); ++reader) {
        if (!all[reader].is_committed) continue;
        for (const trace::TxnOffsetSent& sent : all[reader].offsets) {
            const core::Offset from =
                std::exchange(committed[{sent.group, sent.partition}], sent.offset);
            const auto log = writes.find(sent.partition);
            if (log == writes.end()) continue;
            for (auto write = std::ranges::lower_bound(log->second, from, {}, &Part::offset);
                 write != log->second.end() && (*write)->offset < sent.offset; ++write)
                boost::add_edge((*write)->transaction, reader, graph);
        }
    }
    return graph;
}

}  // namespace

void judge_cycles(const Evidence& evidence, CheckResults& results) {
    const std::vector<Transaction>& all = evidence.history.transactions().all();
    if (all.size() < 2) return;
    Writes writes;
    Graph overwrites(all.size());
    for (const Part& part : evidence.fates().parts()) {
        if (part.fate() != TransactionFates::Fate::visible ||
            part.partition == core::FlatMap::none || evidence.history.is_deleted(part.partition))
            continue;
        std::vector<const Part*>& log = writes[evidence.history.partitions()[part.partition]];
        if (!log.empty() && log.back()->offset >= part.offset) continue;  // of a replaced log
        if (!log.empty() && log.back()->transaction != part.transaction)
            boost::add_edge(log.back()->transaction, part.transaction, overwrites);
        log.push_back(&part);
    }
    add_cycles(evidence, overwrites, Check::write_cycle, results);
    add_cycles(evidence, reads_from(all, writes), Check::read_cycle, results);
}

}  // namespace brokerscope::sim
