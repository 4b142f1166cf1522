#pragma once
// Why a node, a link or a partition is not ready at one moment. Internal to this module.

#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/experiment/rerun/situation.h"
#include "sim/experiment/rerun/stalls.h"

namespace brokerscope::sim::cause {

using Waits = std::vector<Wait>;

class ClusterObstacles {
public:
    using For = Wait::For;

    /// Both outlive it.
    ClusterObstacles(Situation& now, const scenario::Scenario& scenario)
        : now_(now), scenario_(scenario) {}

    static void append(Waits& to, Waits more);
    std::string text(trace::Name name) const;
    std::string text(trace::Partition partition) const;
    Wait wait(For reason, trace::Name who, std::string whom, Situation::Mark mark = {}) const;
    void limit(Wait& wait, core::ConfigRole role, const scenario::Settings& settings,
               std::string_view key) const;
    void limit_by_brokers(Wait& wait, std::string_view key) const;
    /// Why a node does no work; at most one reason.
    Waits of_process(trace::Name who, trace::Name whom);
    Waits of_link(trace::Name who, trace::Name whom, core::ApiKey api = core::ApiKey::none);
    Waits of_slowness(trace::Name who, trace::Name whom);
    /// Why `who` gets no response from `whom`.
    Waits of_peer(trace::Name who, trace::Name whom, core::ApiKey api = core::ApiKey::none);
    Waits of_controller(trace::Name who);
    /// A broker has a separate connection for the requests that it passes on to a controller.
    Waits of_forwarding(trace::Name broker);
    /// Why a broker cannot serve as a replica.
    Waits of_broker(trace::Name who, trace::Name broker);
    /// Why the controller has not replaced an unavailable broker.
    Waits of_failover(trace::Name who, trace::Name broker);
    /// Empty unless a client or a replica has missed a leader change.
    Waits of_metadata(trace::Name who, trace::Partition partition);
    /// What keeps the high watermark of a partition with a working leader from advancing.
    Waits of_followers(trace::Partition partition);
    /// Empty unless `leader` has uncommitted records, and a replica is outside the ISR.
    Waits of_high_watermark(trace::Name leader, trace::Partition partition);
    Waits of_partition(trace::Name who, trace::Partition partition, bool needs_commit);

private:
    /// An attempt to connect that outlasts its fault.
    Waits of_server_connection(trace::Name one, trace::Name other);
    /// A follower does not notice that the process that had its Fetch request lost power.
    Waits of_lost_fetch(trace::Name follower, trace::Name leader);

    Situation& now_;
    const scenario::Scenario& scenario_;
};

}  // namespace brokerscope::sim::cause
