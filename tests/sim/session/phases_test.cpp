// When a story is over: not while somebody still has work that nobody has begun.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

/// The nodes of which `Fact` is told before the settling begins, in order.
template <class Fact>
std::vector<std::string> told_in_story(const std::string& id, const std::string& variant = {}) {
    auto loaded = scenario::load_file(find_scenario(id).value(), {.variant = variant, .sets = {}});
    EXPECT_TRUE(loaded.has_value());
    const auto recording = Recording::make(std::move(*loaded));
    EXPECT_EQ(recording->complaint(), "");
    std::vector<std::string> nodes;
    TraceReader reader(recording->store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* begun = std::get_if<trace::RunPhase>(&event.payload);
        if (begun != nullptr && begun->phase == trace::Phase::settle) break;
        if (std::holds_alternative<Fact>(event.payload))
            nodes.emplace_back(reader.names().text(event.node));
    }
    return nodes;
}

TEST(Phases, the_work_of_a_member_that_died_goes_to_another) {
    const auto owners =
        told_in_story<trace::PartitionAcquired>("loss-commit-before-process", "after");
    ASSERT_EQ(owners.size(), 2U);
    EXPECT_NE(owners[0], owners[1]);
}

/// Its fault waits for something that never happens.
TEST(Phases, a_topic_that_nobody_makes_keeps_nobody_waiting) {
    const auto scenario = scenario::load(R"(scenario: never
title: {en: Never}
group: basics
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3}}}
clients: {shop: {send: {topic: orders, count: 1}}}
faults: [{when: {batch.failed: {}}, do: {create-topic: {topic: repairs}}}]
expect: {acked: 1}
)",
                                         "never.yaml");
    ASSERT_TRUE(scenario.has_value()) << scenario.error().lines().front();
    sim::Run run(*scenario);
    run.finish();
    EXPECT_LT(run.now(), core::Instant{0} + core::seconds(10));
    EXPECT_EQ(run.invariants().broken(Invariant::conv), 0);
}

TEST(Phases, what_waits_in_an_outbox_is_sent_after_a_restart) {
    EXPECT_EQ(told_in_story<trace::RecordSent>("loss-dual-write", "outbox").size(), 5U);
}

}  // namespace
}  // namespace brokerscope::sim
