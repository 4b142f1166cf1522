// A broker that joins later, and topic settings that change while the cluster runs.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace brokerscope::sim {
namespace {

std::string changing_cluster(std::string_view topic, std::string_view faults) {
    return fmt::format(R"(scenario: changes
title: Changes
cluster:
  brokers: [{{id: 1}}, {{id: 2}}, {{id: 3, start: 2s}}]
  topics: {{orders: {}}}
clients:
  shop:
    producer: {{acks: all, retries: 0, enable.idempotence: false}}
    send: {{topic: orders, count: 10, every: 1s}}
faults: [{}]
expect: {{}}
)",
                       topic, faults);
}

Report report_of_changes(std::string_view faults) {
    auto loaded = scenario::load(changing_cluster("{replication.factor: 2}", faults), "f");
    EXPECT_TRUE(loaded.has_value());
    EXPECT_EQ(scenario::load(scenario::to_yaml(loaded.value()), "f").value(), loaded.value());
    Run run(std::move(loaded.value()));
    run.finish();
    return run.report();
}

std::string error_of_changes(std::string_view topic, std::string_view faults) {
    const auto loaded = scenario::load(changing_cluster(topic, faults), "f");
    return loaded ? "" : loaded.error().lines().front();
}

TEST(ClusterChanges, a_topic_can_use_a_late_broker_once_it_has_joined) {
    const Report report = report_of_changes(
        "{at: 0s, do: {create-topic: {topic: audit, replication.factor: 3}}},"
        "{at: 6s, do: {send: {client: shop, topic: audit}}}");
    EXPECT_EQ(report.verdict, RunVerdict::as_expected);
    EXPECT_EQ(report.counts.acked, 11);
    EXPECT_THAT(error_of_changes("{replication.factor: 3}", ""),
                testing::HasSubstr("needs a broker that starts later"));
}

TEST(ClusterChanges, a_higher_min_insync_replicas_rejects_writes_from_then_on) {
    const Report report = report_of_changes(
        "{at: 0.5s, do: {shutdown: \"follower(orders/0, 1)\"}},"
        "{at: 5.5s, do: {set-config: {topic: orders, config: {min.insync.replicas: 2}}}}");
    EXPECT_EQ(report.accepting.at(0).key, "failed");
    EXPECT_EQ(report.accepting.size(), 1U);
    EXPECT_EQ(report.counts.acked, 6);
    EXPECT_EQ(report.counts.failed, 4);
}

TEST(ClusterChanges, a_setting_that_the_checks_cannot_follow_is_rejected) {
    EXPECT_THAT(
        error_of_changes(
            "{}", "{at: 1s, do: {set-config: {topic: orders, config: {segment.bytes: 1MiB}}}}"),
        testing::HasSubstr("changing segment.bytes at run time is not modeled yet"));
}

}  // namespace
}  // namespace brokerscope::sim
