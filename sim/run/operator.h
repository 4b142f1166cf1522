#pragma once
// Who does what a person asks of the cluster or of an application while a run goes on: topics,
// partitions, offsets, elections by Kafka's own requests from the node `admin`; more records by the
// application that sends them.

#include "core/controller/controller.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/admin.h"
#include "sim/world/node/world.h"

#include <functional>

namespace brokerscope::sim {

class Operator {
public:
    /// Both outlive it.
    Operator(World& world, AdminTasks& tasks) : world_(world), tasks_(tasks) {}
    /// Only this one knows the brokers, and can carry out `expire` and throttle a `reassign`.
    Operator(World& world, AdminTasks& tasks, const scenario::Cluster& cluster)
        : world_(world), tasks_(tasks), cluster_(&cluster) {}

    /// Sees to it that `action` is done; `cause` is the fault that asks. Calls `done` when it has
    /// come true, maybe never. Pre: it is one of those above.
    void carry_out(const scenario::Action& action, core::trace::EventId cause,
                   std::function<void()> done);

    /// Every event of the run: who was sent for in the moment of leaving comes back.
    void on_event(const core::trace::Event& event);

    /// What no request of Kafka can ask for, as an input of the controller. `leader` no_broker: the
    /// preferred replica, the first of the assignment.
    static core::ErrorCode elect(core::Handler& controller, const core::TopicPartition& partition,
                                 core::BrokerId leader, bool unclean);

private:
    void expire(const scenario::Expire& what, core::trace::EventId cause,
                const std::function<void()>& done);

    World& world_;
    AdminTasks& tasks_;
    const scenario::Cluster* cluster_ = nullptr;
};

/// The settings of single groups, which are set before time 0.
void add_group_tasks(AdminTasks& tasks, const scenario::Scenario& scenario);

}  // namespace brokerscope::sim
