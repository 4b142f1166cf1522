#include "sim/judge/view/coordinators.h"

#include "core/protocol/coordinator_partition.h"

namespace brokerscope::sim {

namespace {

core::BrokerId coordinator_in(const ClusterView& view, std::string_view topic,
                              std::string_view id) {
    const trace::Name* name = view.names().find(topic);
    if (name == nullptr || id.empty()) return core::no_broker;
    std::int32_t count = 0;
    while (view.partition({*name, count}) != nullptr) ++count;
    const PartitionView* own =
        count > 0 ? view.partition({*name, core::coordinator_partition(id, count)}) : nullptr;
    return own != nullptr ? own->leader : core::no_broker;
}

}  // namespace

core::BrokerId group_coordinator(const ClusterView& view, std::string_view group) {
    return coordinator_in(view, core::offsets_topic, group);
}

core::BrokerId transaction_coordinator(const ClusterView& view, std::string_view id) {
    return coordinator_in(view, core::transaction_state_topic, id);
}

}  // namespace brokerscope::sim
