#pragma once
// Is the story over? It is when nobody has work left, nobody is behind, and no fault is to come.
//
// Clients and services are asked themselves, as they sit in the world; how far readers, groups and
// replicas are is known from the world's events. Who had work at the last question is asked first:
// as long as he has, nobody else need be.

#include "sim/events/transaction_states.h"
#include "sim/run/ending/readers.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/admin.h"
#include "sim/world/app/application.h"
#include "sim/world/fault/injector.h"
#include "sim/world/node/world.h"

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

namespace brokerscope::sim {

class Rest {
public:
    /// All outlives it. Every event goes to `on_event`.
    Rest(World& world, const scenario::Scenario& scenario, const AdminTasks& tasks,
         const Injector& injector);

    void on_event(const core::trace::Event& event);

    /// Everything that was promised has come to its end.
    bool is_complete();
    /// At this moment every replica has everything, and knows it to be committed.
    bool replicas_agree() { return replication_.is_complete(); }
    /// The story has nothing more to tell: no work, no timed fault to come. While faults that only
    /// the settling ends are active, replicas and consumers may have to wait for it.
    bool is_story_over();

private:
    struct Client {
        const scenario::Client& spec;
        NodeId node;
        bool commits_itself = false;  ///< its consumer does, with enable.auto.commit
    };

    const Application* application(const Client& client) const;
    bool has_work(const Client& client) const;
    bool clients_are_done();
    bool records_have_arrived() const;
    bool consumers_have_caught_up();
    bool groups_are_at_rest();
    bool partitions_have_owners();
    bool groups_had_time();

    World& world_;
    const AdminTasks& tasks_;
    const Injector& injector_;
    Replication replication_;
    Readers readers_;
    TransactionStates transactions_;
    std::vector<Client> clients_;
    std::vector<NodeId> services_;
    std::set<core::trace::Name> paused_;
    std::size_t at_work_ = 0;                  ///< who had work at the last question
    std::optional<core::Instant> idle_since_;  ///< clients have nothing to do, a group may have
};

}  // namespace brokerscope::sim
