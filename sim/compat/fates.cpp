#include "sim/compat/fates.h"

#include "sim/judge/view/record_at.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace brokerscope::sim {

namespace {

/// The replica that speaks for a partition: its leader's, else the longest.
const ReplicaView* voice_of(const ClusterView& view, const PartitionView& partition) {
    const ReplicaView* longest = nullptr;
    for (const ReplicaView& replica : view.replicas()) {
        if (replica.partition != partition.partition) continue;
        const NodeView* node = view.node(replica.node);
        if (node != nullptr && node->broker == partition.leader) return &replica;
        if (longest == nullptr || replica.log_end > longest->log_end) longest = &replica;
    }
    return longest;
}

}  // namespace

Fates fates_of(const ClusterView& view, const TraceIndex& index) {
    Fates fates;
    for (const PartitionView& partition : view.partitions()) {
        if (view.names().text(partition.partition.topic).starts_with("__")) continue;
        const ReplicaView* replica = voice_of(view, partition);
        if (replica == nullptr) continue;
        for (core::Offset at = replica->log_start; at < replica->log_end; ++at)
            if (const auto record = record_at(replica, at, index))
                ++fates[to_string(*record, view.names())].copies;
        for (const ConsumedView& consumed : view.consumed()) {
            if (consumed.partition != partition.partition) continue;
            for (const EffectRange& range : consumed.effects)
                for (core::Offset at = range.from; at < range.to; ++at)
                    if (const auto record = record_of(range, at, replica, index))
                        ++fates[to_string(*record, view.names())]
                              .effects[std::string(view.names().text(range.effect))];
        }
    }
    return fates;
}

std::vector<Difference> differences_of(const Fates& first, const Fates& second) {
    Fates all = first;
    all.insert(second.begin(), second.end());
    const auto fate = [](const Fates& fates, const std::string& record) {
        const auto at = fates.find(record);
        return at == fates.end() ? Fate{} : at->second;
    };
    std::vector<Difference> found;
    for (const auto& [record, ignored] : all) {
        Difference row{record, fate(first, record), fate(second, record)};
        if (row.first != row.second) found.push_back(std::move(row));
    }
    std::ranges::sort(found, {}, [](const Difference& row) {
        const std::string_view name = row.record;
        // Of two numbers the shorter is the smaller.
        return std::tuple(name.substr(0, name.rfind('/')), name.size(), name);
    });
    return found;
}

}  // namespace brokerscope::sim
