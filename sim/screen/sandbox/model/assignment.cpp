#include "sim/screen/sandbox/model/assignment.h"

#include "sim/screen/sandbox/model/deployment.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <numeric>
#include <utility>

namespace brokerscope::sim::sandbox {

namespace {

/// The best first.
enum class Fitness : std::uint8_t { leads, in_sync, has_log, running, down };

Fitness fitness_of(const ClusterView& view, trace::Partition partition, int broker) {
    const trace::Name* name = view.names().find(broker_name(broker));
    const NodeView* node = name != nullptr ? view.node(*name) : nullptr;
    if (node == nullptr) return Fitness::down;
    if (const PartitionView* state = view.partition(partition)) {
        if (state->leader.value == broker) return Fitness::leads;
        if (state->isr.contains(core::BrokerId{broker})) return Fitness::in_sync;
    }
    if (view.replica(partition, *name) != nullptr) return Fitness::has_log;
    return node->registered && !node->fenced ? Fitness::running : Fitness::down;
}

}  // namespace

std::vector<std::vector<int>> plan_assignment(const ClusterView& view, trace::Name topic,
                                              int partitions, int replicas, int brokers) {
    std::vector<std::vector<int>> plan;
    std::map<int, int> load;
    for (int index = 0; index < partitions; ++index) {
        std::vector<int>& chosen = plan.emplace_back(static_cast<std::size_t>(brokers));
        std::iota(chosen.begin(), chosen.end(), 1);
        std::ranges::stable_sort(chosen, {}, [&](int broker) {
            return std::pair(fitness_of(view, {topic, index}, broker), load[broker]);
        });
        chosen.resize(static_cast<std::size_t>(replicas));
        for (const int broker : chosen) ++load[broker];
    }
    return plan;
}

}  // namespace brokerscope::sim::sandbox
