#include "sim/judge/view/nodes_named.h"

#include "core/base/assert.h"
#include "sim/events/roles.h"
#include "sim/judge/view/fault_target.h"

namespace brokerscope::sim {

namespace {

using scenario::NodeRef;

bool is_role(const NodeRef& ref) {
    using Kind = NodeRef::Kind;
    return ref.kind == Kind::leader || ref.kind == Kind::follower ||
           ref.kind == Kind::coordinator || ref.kind == Kind::transaction_coordinator ||
           ref.kind == Kind::owner;
}

const PartitionView* partition_of(const NodeRef& ref, const ClusterView& view) {
    const trace::Name* topic = view.names().find(ref.partition.topic);
    return topic == nullptr ? nullptr : view.partition({*topic, ref.partition.partition});
}

/// The brokers that hold a partition: its leader, or the others by their ids.
std::vector<trace::Name> brokers_of(const PartitionView& partition, const ClusterView& view,
                                    bool leads) {
    std::vector<const NodeView*> found;
    for (const NodeView& node : view.nodes())
        if (node.broker != core::no_broker && (node.broker == partition.leader) == leads &&
            (leads || view.replica(partition.partition, node.name) != nullptr))
            found.push_back(&node);
    std::ranges::sort(found, {}, [](const NodeView* node) { return node->broker.value; });
    std::vector<trace::Name> names;
    for (const NodeView* node : found) names.push_back(node->name);
    return names;
}

template <class Node>
std::vector<std::string> ids_of(const std::vector<Node>& nodes) {
    std::vector<std::string> ids;
    for (const Node& node : nodes) ids.push_back(node.id);
    return ids;
}

}  // namespace

std::vector<trace::Name> holders_of(const NodeRef& ref, const ClusterView& view) {
    using Kind = NodeRef::Kind;
    if (!is_role(ref)) return {};
    if (ref.kind == Kind::transaction_coordinator) {
        NodeRef leader{.kind = Kind::leader, .partition = {"__transaction_state", 0}};
        while (partition_of(leader, view) != nullptr) ++leader.partition.partition;
        if (leader.partition.partition == 0) return {};
        leader.partition.partition = partition_for_id(ref.name, leader.partition.partition);
        return holders_of(leader, view);
    }
    const PartitionView* partition = partition_of(ref, view);
    if (ref.kind == Kind::leader || ref.kind == Kind::follower) {
        if (partition == nullptr) return {};
        std::vector<trace::Name> brokers = brokers_of(*partition, view, ref.kind == Kind::leader);
        if (ref.kind == Kind::leader) return brokers;
        const auto rank = static_cast<std::size_t>(ref.rank);
        if (rank < 1 || rank > brokers.size()) return {};
        return {brokers[rank - 1]};
    }
    const trace::Name* name = view.names().find(ref.name);
    const GroupView* group = name != nullptr ? view.group(*name) : nullptr;
    if (group == nullptr) return {};
    trace::Name holder = group->coordinator;
    if (ref.kind == Kind::owner) {
        const auto* owned = partition != nullptr ? group->partition(partition->partition) : nullptr;
        holder = owned != nullptr ? owned->held_by : trace::Name{};
    }
    if (holder == trace::Name{}) return {};
    return {holder};
}

std::vector<std::string> nodes_named(const NodeRef& ref, const scenario::Scenario& scenario,
                                     const ClusterView& view) {
    using Kind = NodeRef::Kind;
    std::vector<std::string> ids;
    switch (ref.kind) {
        case Kind::id: return {ref.name};
        case Kind::leader:
        case Kind::follower:
        case Kind::transaction_coordinator:
        case Kind::coordinator:
        case Kind::owner:
            for (const trace::Name holder : holders_of(ref, view))
                ids.emplace_back(view.names().text(holder));
            return ids;
        case Kind::brokers: return ids_of(scenario.cluster.brokers);
        case Kind::rack:
            for (const scenario::Broker& broker : scenario.cluster.brokers)
                if (broker.rack == ref.name) ids.push_back(broker.id);
            return ids;
        case Kind::controller:
            if (const NodeView* active = view.active_controller())
                return {std::string(view.names().text(active->name))};
            if (scenario.cluster.controllers.size() > 1) return {};
            return ids_of(scenario.cluster.controllers);
        case Kind::standby: return {};
        case Kind::controllers: return ids_of(scenario.cluster.controllers);
        case Kind::clients: return ids_of(scenario.clients);
        case Kind::any: return {};
    }
    UNREACHABLE("a kind that is none");
}

std::vector<std::string> nodes_hit(const FaultView& fault, const scenario::NodeRefs& refs,
                                   const scenario::Scenario& scenario, const ClusterView& view) {
    std::vector<std::string> ids;
    for (const NodeRef& ref : as_drawn(refs, view.names().text(fault.target)))
        if (!is_role(ref))
            for (std::string& id : nodes_named(ref, scenario, view)) ids.push_back(std::move(id));
    for (const trace::Name holder : fault.by_role) ids.emplace_back(view.names().text(holder));
    return ids;
}

}  // namespace brokerscope::sim
