#pragma once
// What holds up a client's requests, sends and transactions. Internal to this module.

#include "sim/experiment/rerun/cluster_obstacles.h"

namespace brokerscope::sim::cause {

class RequestObstacles : protected ClusterObstacles {
public:
    /// All three outlive it.
    RequestObstacles(Situation& now, const scenario::Scenario& scenario, const Stall& stall);

protected:
    const scenario::Settings& consumer_settings(trace::Name node) const;
    const scenario::Settings& producer_settings(trace::Name node) const;
    Waits of_connection(trace::Name client);
    /// An attempt to reach the leader that outlasts the producer or the run, and so has no event.
    Waits of_endless_connection(trace::Name client);
    /// The partition has a leader again, but the client still knows of none.
    Waits of_missed_election(trace::Name client);
    /// An application does nothing else while it waits for the fsyncs of its database.
    Waits of_own_disk(trace::Name client);
    /// The last resort: a fault that hits any request of a client, such as Metadata or ListOffsets.
    Waits of_any_link(trace::Name client);
    bool awaits(trace::Name client, trace::Name broker);
    bool awaits(trace::Name client, core::ApiKey api);
    /// What keeps a client's requests for the partition from succeeding.
    Waits of_requests(trace::Name client, core::ApiKey api, bool needs_commit);
    /// A coordinator responds to these requests once it has replicated what they changed.
    Waits of_group_write(const trace::Message& request);
    /// Whether the client's work on the partition goes on without a response to this request.
    bool is_background(const trace::Message& message, const scenario::Settings& settings);
    /// The client's oldest unanswered request, except those that a healthy broker also holds.
    Waits of_response(trace::Name client, core::ConfigRole role,
                      const scenario::Settings& settings);
    Waits of_consumer_response(trace::Name consumer);
    /// What keeps a producer's coordinator from completing its transaction, or from serving it.
    Waits of_transaction(const scenario::Client& client);
    /// Whether the producer has an open transaction that needs nothing from its coordinator now.
    bool is_filling(const scenario::Client& client);
    /// Empty unless an open transaction limits what the consumer can read.
    Waits of_stable_offset(trace::Name consumer);
    /// A partition without trouble of its own waits for its producers.
    Waits of_writes();
    Waits of_producer_id(trace::Name producer, const scenario::Settings& settings);
    Waits of_producer(trace::Name producer);

    Situation& now_;
    const scenario::Scenario& scenario_;
    const Stall& stall_;
    trace::Name subject_;
    trace::Partition partition_;
    core::Instant time_;
    scenario::Settings no_settings_;
    std::map<trace::Name, std::int32_t>
        silenced_;  ///< brokers with an endless attempt, and its fault
};

}  // namespace brokerscope::sim::cause
