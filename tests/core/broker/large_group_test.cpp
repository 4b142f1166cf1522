// A thousand consumers of one group share a thousand partitions: joining, assigning and telling
// everybody his part must cost no more than they are many.
#include "core/broker/broker.h"
#include "core/consumer/consumer.h"
#include "core/controller/controller.h"
#include "core/protocol/admin/create_topics.h"
#include "sim/world/node/world.h"
#include "tests/core/broker/story_client.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <ctime>

namespace brokerscope::tests {
namespace {

using namespace core;

constexpr std::int32_t member_count = 1'000;

/// An application that only polls.
class Reader final : public Handler {
public:
    explicit Reader(Env& env)
        : consumer_(env,
                    {.client_id = env.name(),
                     .bootstrap = {{"broker-1", 9092}},
                     .config = {.group_id = "billing"}},
                    {.on_available = [this] { poll(); }}) {}

    void on_start() override {
        consumer_.subscribe({"orders"});
        poll();
    }
    void on_connected(ConnectionId connection) override { consumer_.on_connected(connection); }
    void on_frame(ConnectionId connection, Frame frame) override {
        consumer_.on_frame(connection, frame);
    }
    void on_closed(ConnectionId connection, CloseReason reason) override {
        consumer_.on_closed(connection, reason);
    }
    void on_shutdown() override {}

    std::size_t partitions() const { return consumer_.assignment().size(); }

private:
    void poll() {
        while (!consumer_.poll().empty()) {
        }
    }

    Consumer consumer_;
};

class Counter final : public trace::EventSink {
public:
    void on_event(const trace::Event& event) override {
        ++events;
        generations += std::holds_alternative<trace::GroupRebalanced>(event.payload);
        assigned += std::holds_alternative<trace::PartitionAssigned>(event.payload);
    }
    std::int64_t events = 0;
    std::int32_t generations = 0;
    std::int32_t assigned = 0;
};

TEST(LargeGroup, comes_to_a_stable_assignment) {
    sim::World world;
    Counter counter;
    world.subscribe(counter);
    world.add_node({.name = "controller-1", .make = [](Env& env) {
                        return std::make_unique<Controller>(
                            env, ControllerOptions{.cluster_id = "large"});
                    }});
    world.add_node({.name = "broker-1", .lanes = 8, .make = [](Env& env) {
                        BrokerOptions options{.id = BrokerId{1},
                                              .cluster_id = "large",
                                              .host = "broker-1",
                                              .controller_endpoint = {"controller-1", 9093}};
                        options.config.group.offsets_topic_replication_factor = 1;
                        return std::make_unique<Broker>(env, options);
                    }});
    const sim::NodeId admin = world.add_node(
        {.name = "admin", .make = [](Env& env) { return std::make_unique<StoryClient>(env); }});
    for (const char* name : {"controller-1", "broker-1", "admin"}) world.start(world.node(name));
    world.run_until(Instant{});
    CreateTopicsRequest request;
    request.topics.push_back(
        {.name = "orders", .num_partitions = member_count, .replication_factor = 1});
    world.call(admin, [&](Handler& handler) {
        static_cast<StoryClient&>(handler).network().send<CreateTopicsRequest>(
            {"broker-1", 9092}, request, [](const auto&) {});
    });
    world.run_for(seconds(5));

    std::vector<sim::NodeId> members;
    for (std::int32_t i = 0; i < member_count; ++i) {
        members.push_back(
            world.add_node({.name = fmt::format("member-{}", i),
                            .make = [](Env& env) { return std::make_unique<Reader>(env); }}));
        world.start(members.back());
    }
    const std::int64_t events_before = counter.events;
    const std::clock_t began = std::clock();
    while (counter.assigned == 0 && world.now() < Instant{} + seconds(60))
        world.run_for(milliseconds(100));
    world.run_for(seconds(1));
    fmt::print("{} members: {} ms of processor time, {} events, {:.1f} s in the world\n",
               member_count, (std::clock() - began) * 1'000 / CLOCKS_PER_SEC,
               counter.events - events_before, static_cast<double>(world.now().ns) / 1e9);
    EXPECT_EQ(counter.generations, 1);
    EXPECT_EQ(counter.assigned, member_count);
    for (const sim::NodeId member : members)
        EXPECT_EQ(static_cast<Reader*>(world.handler(member))->partitions(), 1U);
    world.unsubscribe(counter);
}

}  // namespace
}  // namespace brokerscope::tests
