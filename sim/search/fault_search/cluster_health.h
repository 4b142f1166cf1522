#pragma once
// Which nodes are running and which replicas are in sync, according to the events so far.

#include "core/trace/events.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace brokerscope::sim {

class ClusterHealth {
public:
    using Name = core::trace::Name;
    struct Partition {
        Name leader;  ///< empty: none
        std::vector<Name> isr;
    };

    /// Pre: `names` already has the brokers, as it does once a `Run` is constructed.
    ClusterHealth(const scenario::Scenario& scenario, const core::trace::NameTable& names);

    void on_event(const core::trace::Event& event);
    /// The broker is about to stop. It counts as unhealthy until it has registered again.
    void expect_restart(Name broker) { registered_.erase(broker); }

    /// Every broker is running and unfenced, and every replica is in its partition's ISR.
    bool is_healthy() const;
    /// The node has a process that is not paused.
    bool is_running(Name node) const { return running_.contains(node); }
    bool is_broker(Name node) const;
    bool is_controller(Name node) const;
    /// In the scenario's order.
    const std::vector<Name>& brokers() const { return brokers_; }
    const std::vector<Name>& controllers() const { return controllers_; }
    /// Null if the partition does not exist.
    const Partition* find(core::trace::Partition partition) const;

private:
    Name broker_with(std::int32_t id) const;
    void note_node(const core::trace::Event& event);
    void set_isr(core::trace::Partition partition, const core::trace::BrokerList& isr);

    std::vector<Name> brokers_, controllers_;
    std::map<std::int32_t, Name> by_id_;
    std::set<Name> running_, registered_, unfenced_;
    std::map<Name, std::int32_t> replication_factors_;  ///< by topic
    std::map<core::trace::Partition, std::int32_t> reassigned_factors_;
    std::map<core::trace::Partition, Partition> partitions_;
    std::set<core::trace::Partition> degraded_;  ///< without a leader or a full ISR
};

}  // namespace brokerscope::sim
