#include "sim/search/sweep/shrink.h"

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/search/sweep/pinned_faults.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <fstream>

namespace brokerscope::sim {
namespace {

/// One answer to the shop is lost, and it has no idempotence. All else is beside the point.
constexpr const char* crowded = R"(scenario: crowded
title: Much goes on, and one thing matters
cluster:
  brokers: 4
  config: {min.insync.replicas: 2, num.io.threads: 4}
  network: {latency: 2ms}
  topics:
    orders: {partitions: 3, replication.factor: 3}
    mails: {partitions: 2, replication.factor: 2}
clients:
  web: {send: {topic: mails, count: 40, every: 20ms}}
  shop:
    producer: {enable.idempotence: false, linger.ms: 0}
    send: {topic: orders, count: 20, every: 10ms, key: "customer-{n}", value: "order {n}"}
  billing:
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: after}
faults:
  - {at: 2s, do: {pause: web}, for: 100ms}
  - {when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}, do: lose}
  - {at: 3s, do: {crash: billing-1}, for: 1s}
expect: {dup-log: 0, acked: 60}
)";

TEST(Shrink, finds_the_least_that_duplicates_a_record) {
    const auto scenario = scenario::load(crowded, "crowded.yaml");
    ASSERT_TRUE(scenario) << scenario.error().lines().front();
    const auto shrunk = shrink(*scenario, {.workers = 2});
    ASSERT_TRUE(shrunk) << shrunk.error();
    EXPECT_EQ(shrunk->found, "dup-log");
    const auto least = scenario::load(shrunk->text, "least.yaml");
    ASSERT_TRUE(least) << shrunk->text << least.error().lines().front();
    EXPECT_EQ(least->faults.size(), 1u) << shrunk->text;
    EXPECT_EQ(least->clients.size(), 1u) << shrunk->text;
    EXPECT_EQ(least->cluster.brokers.size(), 1u) << shrunk->text;
    ASSERT_EQ(least->cluster.topics.size(), 1u) << shrunk->text;
    EXPECT_EQ(least->cluster.topics[0].partitions, 1) << shrunk->text;
    EXPECT_EQ(least->clients[0].producer->send[0].count, 1) << shrunk->text;
}

TEST(Shrink, says_when_there_is_nothing_to_look_for) {
    const auto scenario = scenario::load(crowded, "crowded.yaml", {.sets = {"faults=[]"}});
    ASSERT_TRUE(scenario) << scenario.error().lines().front();
    const auto shrunk = shrink(*scenario, {});
    ASSERT_FALSE(shrunk);
    EXPECT_EQ(shrunk.error(), "no check finds anything with seed 1");
}

Report report_of(const scenario::Scenario& scenario) {
    Run run(scenario, {.record = false});
    run.finish();
    return run.report();
}

std::int64_t firings_in(const Report& report) {
    std::int64_t firings = 0;
    for (const FaultRow& fault : report.faults) firings += fault.fired;
    return firings;
}

TEST(Shrink, turns_random_faults_into_fewer_fixed_ones) {
    std::ifstream file(source_path("docs/examples/shrink-random-faults.yaml"));
    const auto scenario =
        scenario::load(std::string(std::istreambuf_iterator<char>(file), {}), "random.yaml");
    ASSERT_TRUE(scenario) << scenario.error().lines().front();
    const auto shrunk = shrink(*scenario, {.workers = 2});
    ASSERT_TRUE(shrunk) << shrunk.error();
    for (const char* word : {"any(", "one.of", "exponential"})
        EXPECT_FALSE(shrunk->text.contains(word)) << shrunk->text;
    const auto least = scenario::load(shrunk->text, "least.yaml");
    ASSERT_TRUE(least) << shrunk->text;
    for (const scenario::Fault& fault : least->faults)
        EXPECT_TRUE(std::holds_alternative<scenario::AtInstant>(fault.trigger)) << shrunk->text;
    const Report before = report_of(*scenario), after = report_of(*least);
    EXPECT_EQ(after.verdict, RunVerdict::not_as_expected);
    EXPECT_EQ(firings_in(before), 3);
    EXPECT_LT(firings_in(after), 3) << shrunk->text;
    EXPECT_LE(after.virtual_time_ns, before.virtual_time_ns) << shrunk->text;
}

TEST(Shrink, pinning_a_fault_does_not_change_the_run) {
    for (const char* fault :
         {R"y({every: "exponential(50ms)", to: 400ms, for: "uniform(1ms, 90ms)", do: {one.of: [
                {cut: [shop, any(broker)]}, {pause: web}, {pause: any(client)},
                {elect: {partition: orders/0, leader: any(broker)}},
                {crash: ["follower(orders/1, 2)", any(broker)]}]}})y",
          "{when: {message.sent: {api: Produce, kind: response}, nth: [2, 5]}, do: lose}",
          "{when: {batch.retried: {}, nth: all}, do: {pause: any(broker)}, for: 1s}"}) {
        SCOPED_TRACE(fault);
        auto scenario =
            scenario::load(crowded, "crowded.yaml", {.sets = {std::string("faults.2=") + fault}});
        ASSERT_TRUE(scenario) << scenario.error().lines().front();
        for (scenario->seed = 1; scenario->seed <= 3; ++scenario->seed) {
            ASSERT_TRUE(is_random_or_repeating(scenario->faults[2]));
            const auto pinned = with_fault_pinned(*scenario, 2, core::nanoseconds(1));
            if (!pinned) FAIL() << "too many firings";
            EXPECT_TRUE(std::ranges::none_of(pinned->faults, is_random_or_repeating));
            const Report before = report_of(*scenario), after = report_of(*pinned);
            EXPECT_GT(firings_in(before), 2);
            EXPECT_EQ(firings_in(after), firings_in(before));
            EXPECT_EQ(after.events, before.events);
            EXPECT_EQ(after.virtual_time_ns, before.virtual_time_ns);
        }
    }
}

}  // namespace
}  // namespace brokerscope::sim
