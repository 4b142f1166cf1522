#pragma once
// Three brokers, a controller and a client in a world where anything may break at any time, but for
// the disks: processes die, stop and stand still, and nodes cannot reach each other.

#include "core/broker/broker.h"
#include "core/controller/controller.h"
#include "core/protocol/admin/create_topics.h"
#include "sim/world/node/world.h"
#include "tests/core/broker/story_client.h"

#include <fmt/format.h>

namespace brokerscope::tests {

class ChaosCluster {
public:
    static constexpr std::int32_t broker_count = 3;

    ChaosCluster(sim::WorldOptions options, const core::BrokerConfig& config)
        : world_(std::move(options)), draw_(world_.stream("chaos")) {
        world_.add_node({.name = "controller-1", .make = [](core::Env& env) {
                             return std::make_unique<core::Controller>(
                                 env, core::ControllerOptions{.cluster_id = "chaos"});
                         }});
        for (std::int32_t id = 1; id <= broker_count; ++id) {
            const std::string name = fmt::format("broker-{}", id);
            world_.add_node(
                {.name = name, .lanes = 8, .make = [id, name, config](core::Env& env) {
                     return std::make_unique<core::Broker>(
                         env, core::BrokerOptions{.id = core::BrokerId{id},
                                                  .cluster_id = "chaos",
                                                  .host = name,
                                                  .controller_endpoint = {"controller-1", 9093},
                                                  .config = config});
                 }});
        }
        world_.add_node({.name = "shop", .make = [](core::Env& env) {
                             return std::make_unique<StoryClient>(env);
                         }});
    }

    void start(const std::string& topic, std::int32_t min_insync_replicas, int partitions = 1) {
        for (const char* name : {"controller-1", "broker-1", "broker-2", "broker-3", "shop"})
            world_.start(world_.node(name));
        world_.run_until(core::Instant{});
        core::CreateTopicsRequest request;
        auto& made = request.topics.emplace_back();
        made.name = topic;
        made.num_partitions = -1;
        made.replication_factor = -1;
        for (std::int32_t i = 0; i < partitions; ++i)
            made.assignments.push_back({.partition_index = i, .broker_ids = {1, 2, 3}});
        made.configs.push_back({"min.insync.replicas", fmt::format("{}", min_insync_replicas)});
        send(1, request, [](const core::Answer<core::CreateTopicsResponse>&) {});
        world_.run_for(core::seconds(2));
    }

    template <class Request, class OnAnswer>
    void send(std::int32_t to, const Request& request, OnAnswer on_answer,
              core::SendOptions options = {}) {
        world_.call(world_.node("shop"), [=](core::Handler& handler) {
            static_cast<StoryClient&>(handler).network().send<Request>(
                {fmt::format("broker-{}", to), 9092}, request, on_answer, options);
        });
    }

    void disturb() {
        const auto id = static_cast<std::int32_t>(draw_.below(broker_count)) + 1;
        const auto other = static_cast<std::int32_t>(draw_.below(broker_count)) + 1;
        switch (draw_.below(7)) {
            case 0: world_.crash(broker(id)); return;
            case 1: world_.shutdown(broker(id)); return;
            case 2: world_.pause(broker(id)); return;
            case 3: world_.resume(broker(id)); return;
            case 4:
                if (id != other)
                    world_.network().cut(fmt::format("broker-{}", id),
                                         fmt::format("broker-{}", other));
                return;
            case 5: world_.network().cut(fmt::format("broker-{}", id), "controller-1"); return;
            default:
                world_.network().heal_all();
                if (!world_.has_process(broker(id))) world_.start(broker(id));
                return;
        }
    }
    /// All is well again, and has time to settle.
    void mend() {
        world_.network().heal_all();
        for (std::int32_t id = 1; id <= broker_count; ++id) world_.resume(broker(id));
        // Who was asked to stop while it stood still, or alone, does so now.
        world_.run_for(core::seconds(20));
        for (std::int32_t id = 1; id <= broker_count; ++id)
            if (!world_.has_process(broker(id))) world_.start(broker(id));
        world_.run_for(core::seconds(60));
    }

    sim::World& world() { return world_; }
    core::RandomStream& draw() { return draw_; }

private:
    sim::NodeId broker(std::int32_t id) const { return world_.node(fmt::format("broker-{}", id)); }

    sim::World world_;
    core::RandomStream draw_;
};

}  // namespace brokerscope::tests
