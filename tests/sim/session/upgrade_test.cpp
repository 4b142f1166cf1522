// Scenario text of an earlier release gets that release's defaults as explicit settings.

#include "sim/scenario/settings/role_settings.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/recording.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using testing::Pair;

constexpr std::string_view old_text = R"(
scenario: old
title: old
cluster:
  brokers: 2
  config: {num.partitions: 4, default.replication.factor: 2, offsets.topic.replication.factor: 3}
  topics: {orders: {}, invoices: {partitions: 2}}
clients:
  shop: {profile: librdkafka-2.0, producer: {batch.size: 100}, send: {topic: orders}}
  billing: {profile: librdkafka-2.0, assign: [orders/0]}
faults:
  - {at: 1s, step: 77, do: {one.of: [{create-topic: {topic: refunds}}]}}
expect: {}
)";

scenario::Scenario stored_by(std::int64_t release) {
    const auto loaded = scenario::load(old_text, "old.yaml", {.stored_by = release});
    EXPECT_TRUE(loaded) << loaded.error().lines().front();
    return loaded.value();
}

TEST(Upgrade, of_release_0_1_0_states_its_topic_sizes_and_client_defaults) {
    const scenario::Scenario old = stored_by(1);
    EXPECT_EQ(old.topic("orders")->partitions, 1);
    EXPECT_EQ(old.topic("invoices")->partitions, 2);
    EXPECT_EQ(old.topic("refunds")->replication_factor, 1);
    const scenario::Settings producer = old.client("shop")->producer.value().config;
    EXPECT_THAT(producer, Contains(Pair("partitioner", "murmur2_random")));
    EXPECT_THAT(producer, Contains(Pair("batch.size", "100")));
    EXPECT_THAT(old.client("billing")->consumer.value().config,
                Contains(Pair("isolation.level", "read_uncommitted")));
    EXPECT_EQ(stored_by(2).topic("orders")->partitions, 4);
}

TEST(Upgrade, of_release_0_2_0_lowers_the_replication_factor_of_internal_topics) {
    EXPECT_THAT(stored_by(2).cluster.config,
                Contains(Pair("offsets.topic.replication.factor", "2")));
    EXPECT_THAT(stored_by(0).cluster.config,
                Contains(Pair("offsets.topic.replication.factor", "3")));
}

TEST(Upgrade, of_release_0_2_0_keeps_a_brokers_own_settings_from_its_controller) {
    const std::string text = R"(
scenario: combined
title: combined
cluster:
  brokers: [{id: 1, config: {unclean.leader.election.enable: true, num.io.threads: 2}}]
  controllers: {combined: 1}
  topics: {orders: {}}
clients: {shop: {send: {topic: orders}}}
expect: {}
)";
    const auto old = scenario::load(text, "old.yaml", {.stored_by = 2});
    ASSERT_TRUE(old) << old.error().lines().front();
    EXPECT_THAT(scenario::settings_deciding(old->cluster, "unclean.leader.election.enable"),
                Not(Contains(testing::Key("unclean.leader.election.enable"))));
    EXPECT_THAT(old->cluster.brokers.at(0).config, Contains(Pair("num.io.threads", "2")));
}

TEST(Upgrade, of_release_0_4_0_gives_each_client_its_own_database) {
    const std::string text = R"(
scenario: sinks
title: sinks
cluster: {topics: {orders: {}}}
clients:
  billing: {assign: [orders/0], process: {effect: charge, sink: {sqlite: pay}}}
  mail: {assign: [orders/0], process: {effect: email, sink: {sqlite: pay}}}
  stock: {assign: [orders/0], process: {effect: reserve, sink: {sqlite: pay-2}}}
expect: {}
)";
    EXPECT_FALSE(scenario::load(text, "new.yaml"));
    const auto old = scenario::load(text, "old.yaml", {.stored_by = 4});
    ASSERT_TRUE(old) << old.error().lines().front();
    std::vector<std::string> names;
    for (const scenario::Client& client : old->clients)
        names.push_back(client.consumer.value().process.sink.value().table);
    EXPECT_THAT(names, testing::ElementsAre("pay", "pay-3", "pay-2"));
}

TEST(Upgrade, is_selected_by_a_behavior_level_which_is_not_written_again) {
    const auto stated = scenario::load(std::string(old_text) + "behavior.level: 1\n", "old.yaml");
    const std::string written = scenario::to_yaml(stated.value());
    EXPECT_EQ(written, scenario::to_yaml(stored_by(1)));
    EXPECT_THAT(written, Not(testing::AnyOf(HasSubstr("behavior.level"), HasSubstr("step:"))));
    EXPECT_EQ(scenario::to_yaml(scenario::load(written, "new.yaml").value()), written);
}

/// How many records each partition got, and how many of them were processed.
std::map<std::string, std::int64_t> records_in(const Recording& run) {
    std::map<std::string, std::int64_t> counts{{"acked", run.report().counts.acked},
                                               {"processed", run.report().counts.processed}};
    TraceReader reader(run.store());
    for (std::size_t place = 0; place < reader.size(); ++place)
        if (const auto* sent = std::get_if<trace::BatchSent>(&reader.at(place).payload))
            counts[std::string(run.names().text(sent->partition.topic)) + "/" +
                   std::to_string(sent->partition.index)] += sent->count;
    return counts;
}

TEST(Upgrade, gives_a_rerun_the_records_of_the_stored_trace) {
    for (const char* sample :
         {"inputs/files/old-defaults", "inputs/files/lowered-factor-0.2.0",
          "compat/7c202b3/unclosed-quote", "compat/7c202b3/compaction-tombstone",
          "compat/7c202b3/kcat", "compat/9b65f67/recordings/librdkafka-transactions",
          "compat/9b65f67/traces/quorum", "compat/4fb680f/recordings/logins-and-share-group",
          "compat/4d70437/recordings/transactions", "compat/4d70437/traces/sandbox"}) {
        const auto stored =
            Recording::of(open_run(source_path("tests/") + sample + ".trace").value());
        const auto again = Recording::make(stored->scenario());
        EXPECT_EQ(records_in(*again), records_in(*stored)) << sample;
    }
}

TEST(Upgrade, leaves_a_trace_its_events_where_the_engine_was_corrected) {
    const Report stored =
        judge(open_run(source_path("tests/inputs/files/below-min-isr-0.2.0.trace")).value());
    EXPECT_EQ(stored.counts.processed, 2) << "on Kafka, and today, its group cannot start";
}

TEST(Upgrade, of_a_trace_is_that_of_its_release) {
    const auto release_of = [](const std::string& sample) {
        return early_release_of(
            open_run(source_path("tests/compat/") + sample).value().trace.header);
    };
    EXPECT_EQ(release_of("7c202b3/dup-lost-response.trace"), 1);
    EXPECT_EQ(release_of("9b65f67/recordings/killed.journal.trace"), 2);
    EXPECT_EQ(release_of("4fb680f/traces/share-lock-expires.trace"), 3);
    EXPECT_EQ(release_of("4d70437/traces/plain.trace"), 4);
    EXPECT_EQ(early_release_of(this_product()), 0);
}

}  // namespace
}  // namespace brokerscope::sim
