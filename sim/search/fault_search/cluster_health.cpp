#include "sim/search/fault_search/cluster_health.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

ClusterHealth::ClusterHealth(const scenario::Scenario& scenario, const trace::NameTable& names) {
    for (const scenario::Broker& broker : scenario.cluster.brokers) {
        const Name* name = names.find(broker.id);
        ASSERT(name != nullptr, "the run has not named its brokers");
        brokers_.push_back(*name);
        by_id_[broker.node_id.value] = *name;
    }
    for (const scenario::Controller& controller : scenario.cluster.controllers)
        controllers_.push_back(*names.find(controller.id));
}

void ClusterHealth::on_event(const trace::Event& event) {
    if (const auto* elected = std::get_if<trace::LeaderElected>(&event.payload)) {
        partitions_[elected->partition].leader = broker_with(elected->leader.value);
        set_isr(elected->partition, elected->isr);
    } else if (const auto* shrunk = std::get_if<trace::IsrShrunk>(&event.payload)) {
        set_isr(shrunk->partition, shrunk->isr);
    } else if (const auto* expanded = std::get_if<trace::IsrExpanded>(&event.payload)) {
        set_isr(expanded->partition, expanded->isr);
    } else if (const auto* moved = std::get_if<trace::ReassignmentEnded>(&event.payload)) {
        reassigned_factors_[moved->partition] = moved->replicas.count;
        set_isr(moved->partition, moved->isr);
    } else if (const auto* created = std::get_if<trace::TopicCreated>(&event.payload)) {
        replication_factors_[created->topic] = created->replication_factor;
    } else if (const auto* deleted = std::get_if<trace::TopicDeleted>(&event.payload)) {
        std::erase_if(partitions_,
                      [&](const auto& entry) { return entry.first.topic == deleted->topic; });
        std::erase_if(degraded_, [&](trace::Partition one) { return one.topic == deleted->topic; });
        std::erase_if(reassigned_factors_,
                      [&](const auto& entry) { return entry.first.topic == deleted->topic; });
    } else {
        note_node(event);
    }
}

void ClusterHealth::note_node(const trace::Event& event) {
    if (std::holds_alternative<trace::NodeStarted>(event.payload) ||
        std::holds_alternative<trace::NodeResumed>(event.payload)) {
        running_.insert(event.node);
    } else if (std::holds_alternative<trace::NodePaused>(event.payload)) {
        running_.erase(event.node);
    } else if (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
               std::holds_alternative<trace::NodeStopped>(event.payload)) {
        running_.erase(event.node);
        // The controller may still list the old process as in sync.
        registered_.erase(event.node);
    } else if (const auto* registered = std::get_if<trace::BrokerRegistered>(&event.payload)) {
        registered_.insert(broker_with(registered->broker.value));
        unfenced_.erase(broker_with(registered->broker.value));
    } else if (const auto* fenced = std::get_if<trace::BrokerFenced>(&event.payload)) {
        unfenced_.erase(broker_with(fenced->broker.value));
    } else if (const auto* unfenced = std::get_if<trace::BrokerUnfenced>(&event.payload)) {
        unfenced_.insert(broker_with(unfenced->broker.value));
    }
}

void ClusterHealth::set_isr(trace::Partition partition, const trace::BrokerList& isr) {
    Partition& state = partitions_[partition];
    state.isr.clear();
    for (const std::int32_t id : isr.view()) state.isr.push_back(broker_with(id));
    const auto own = reassigned_factors_.find(partition);
    const std::int32_t factor =
        own != reassigned_factors_.end() ? own->second : replication_factors_[partition.topic];
    if (state.leader == Name{} || std::ssize(state.isr) < factor)
        degraded_.insert(partition);
    else
        degraded_.erase(partition);
}

bool ClusterHealth::is_healthy() const {
    return degraded_.empty() && std::ranges::all_of(brokers_, [&](Name broker) {
               return running_.contains(broker) && registered_.contains(broker) &&
                      unfenced_.contains(broker);
           });
}

bool ClusterHealth::is_broker(Name node) const {
    return std::ranges::find(brokers_, node) != brokers_.end();
}

bool ClusterHealth::is_controller(Name node) const {
    return std::ranges::find(controllers_, node) != controllers_.end();
}

const ClusterHealth::Partition* ClusterHealth::find(trace::Partition partition) const {
    const auto found = partitions_.find(partition);
    return found == partitions_.end() ? nullptr : &found->second;
}

ClusterHealth::Name ClusterHealth::broker_with(std::int32_t id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? Name{} : found->second;
}

}  // namespace brokerscope::sim
