#include "sim/search/shrink.h"

#include "sim/scenario/load.h"

#include <gtest/gtest.h>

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

}  // namespace
}  // namespace brokerscope::sim
