#include "sim/search/generate/ordinary_scenario.h"

#include "sim/scenario/load.h"

#include <gtest/gtest.h>

#include <set>

namespace brokerscope::sim {
namespace {

TEST(OrdinaryScenario, every_seed_gives_a_file_that_is_read) {
    for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
        const std::string text = ordinary_scenario(seed);
        const auto scenario = scenario::load(text, "random");
        ASSERT_TRUE(scenario) << text << scenario.error().lines().front();
        ASSERT_EQ(scenario->seed, seed);
    }
}

TEST(OrdinaryScenario, is_the_same_for_the_same_seed) {
    EXPECT_EQ(ordinary_scenario(7), ordinary_scenario(7));
    EXPECT_NE(ordinary_scenario(7), ordinary_scenario(8));
}

/// What nobody draws, nobody tries.
TEST(OrdinaryScenario, among_many_is_every_action_of_a_fault) {
    std::set<std::string_view> drawn;
    for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
        const auto scenario = scenario::load(ordinary_scenario(seed), "random");
        ASSERT_TRUE(scenario) << seed;
        for (const scenario::Fault& fault : scenario->faults) drawn.insert(name_of(fault.action));
    }
    EXPECT_EQ(drawn.size(), std::variant_size_v<decltype(scenario::Action::what)>);
}

TEST(OrdinaryScenario, some_have_an_outbox_an_inbox_or_a_wipe_that_the_cluster_recovers_from) {
    int outboxes = 0, inboxes = 0, wipes = 0;
    for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
        const std::string text = ordinary_scenario(seed);
        outboxes += text.contains("write: outbox") && text.contains("crash: shop") ? 1 : 0;
        inboxes += text.contains("inbox: insert-first") && text.contains("owner(") ? 1 : 0;
        wipes += text.contains("wipe:") && !text.contains("for: ever") ? 1 : 0;
    }
    EXPECT_GE(outboxes, 5);
    EXPECT_GE(inboxes, 5);
    EXPECT_GE(wipes, 30);
}

}  // namespace
}  // namespace brokerscope::sim
