#pragma once
// The limit of `one-broker` and `one-rack`, checked against the events of a run.
//
// An outage starts when a fault hits a broker. It ends when its faults have ended, every broker is
// unfenced and every ISR is full. During an outage, only the same broker (or rack) may be hit
// again. Under `one-rack`, a controller with a rack counts like a broker. The scenario's own faults
// count like added ones. Faults that another chosen model allows without a limit do not count: link
// faults under `network`, power losses under `power`.

#include "core/trace/events.h"
#include "sim/events/roles.h"
#include "sim/scenario/scenario.h"
#include "sim/search/fault_search/cluster_health.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim {

class FailureLimit {
public:
    using Name = core::trace::Name;

    /// Uses the models in `scenario.fault_models`. Both arguments outlive it.
    FailureLimit(const scenario::Scenario& scenario, core::trace::NameTable& names);

    void on_event(const core::trace::Event& event);

    const ClusterHealth& health() const { return health_; }
    const Roles& roles() const { return roles_; }
    /// Whether these nodes may fail now.
    bool allows(std::vector<Name> nodes) const;
    /// Whether a fault has asked the node to shut down, and it has not started again.
    bool is_closing(Name node) const { return closing_.contains(node); }
    /// The nodes in the rack of `server`, brokers first. One without a rack is alone.
    std::vector<Name> rack_of(Name server) const;
    /// One controller of each rack that has no broker.
    const std::vector<Name>& witnesses() const { return witnesses_; }
    /// Each time the limit was exceeded: the highest number among the faults of that outage.
    const std::vector<std::int32_t>& breaches() const { return breaches_; }

private:
    void note_action(const scenario::Action& action, const core::trace::Event& event);
    std::vector<Name> servers_among(const scenario::NodeRefs& refs, Name drawn) const;
    bool has(scenario::FaultModel model) const;

    const scenario::Scenario& scenario_;
    const core::trace::NameTable& names_;
    Roles roles_;
    ClusterHealth health_;
    std::map<Name, std::string> racks_;  ///< of the servers that count
    std::vector<Name> witnesses_;
    std::set<Name> closing_;
    std::set<Name> failed_;                   ///< in the current outage
    std::set<core::trace::EventId> lasting_;  ///< its firings that have not ended
    std::int32_t last_fault_ = -1;            ///< the highest number among its faults
    std::vector<std::int32_t> breaches_;
};

}  // namespace brokerscope::sim
