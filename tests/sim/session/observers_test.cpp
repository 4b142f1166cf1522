// Who only listens may hear a long run on a second thread: nobody can tell from what they say.

#include "sim/judge/verdict/report.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/tell/report/report_text.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

constexpr std::string_view long_run = R"(scenario: long
title: {en: A long run}
cluster: {brokers: 3, topics: {orders: {partitions: 3, replication.factor: 3}}}
clients:
  shop:
    send:  # in bursts: a run with few events per input stays on one thread
      - {topic: orders, count: 30000}
      - {topic: orders, count: 30000, start: 990ms}
      - {topic: orders, count: 30000, start: 4s}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {}
  latecomer:
    start: 2s
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {}
faults: [{at: 1s, do: {crash: broker-1}, for: 500ms}]
expect: {}
)";

TEST(Observers, hear_the_same_on_a_second_thread) {
    const auto scenario = scenario::load(std::string(long_run), "long.yaml");
    ASSERT_TRUE(scenario.has_value()) << scenario.error().lines().front();
    sim::Run late(*scenario);
    late.finish();
    sim::Run prompt(*scenario);
    while (prompt.step()) {
    }
    EXPECT_GT(late.events(), 150'000U);
    EXPECT_EQ(late.recorder().hash(), prompt.recorder().hash());
    EXPECT_EQ(to_json(late.report(), {}), to_json(prompt.report(), {}));
    TraceReader told(late.recorder().store());
    TraceReader wanted(prompt.recorder().store());
    ASSERT_EQ(told.size(), wanted.size());
    EXPECT_EQ(told.names().size(), wanted.names().size());
}

/// A long run calls `lag` again and again. That must not touch what the second thread reads.
TEST(Observers, learn_new_names_while_they_lag) {
    const auto hash_of_many_names = [](bool lags) {
        trace::NameTable names;
        Observers observers(names, {.store_trace = false, .run_checks = false});
        for (std::uint64_t id = 1; id <= 100'000; ++id) {
            const trace::Name node = names.intern("node-" + std::to_string(id));
            if (lags) observers.lag();
            observers.on_event({.id = trace::EventId{id},
                                .time = {},
                                .node = node,
                                .cause = trace::no_event,
                                .payload = trace::NodeStarted{}});
        }
        return observers.recorder().hash();
    };
    EXPECT_EQ(hash_of_many_names(true), hash_of_many_names(false));
}

/// Whoever asks in the middle of a run gets what has happened up to now.
TEST(Observers, have_heard_everything_when_they_are_asked) {
    const auto scenario = scenario::load(std::string(long_run), "long.yaml");
    ASSERT_TRUE(scenario.has_value()) << scenario.error().lines().front();
    sim::Run run(*scenario);
    run.finish([&] {
        EXPECT_EQ(run.recorder().event_count(), run.events());
        return run.events() < 100'000;
    });
    EXPECT_EQ(run.recorder().event_count(), run.events());
    EXPECT_FALSE(run.has_ended());
}

}  // namespace
}  // namespace brokerscope::sim
