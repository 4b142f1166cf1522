// A stored run is rerun with the behavior of the release that stored it.

#include "sim/scenario/writer.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"
#include "sim/teach/actions/acts_parts.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using core::BehaviorLevel;
using testing::HasSubstr;

scenario::Scenario group_basics(const scenario::LoadOptions& options = {}) {
    return scenario::load_file(find_scenario("group-basics").value(), options).value();
}

std::uint64_t hash_of(const std::string& text, const scenario::LoadOptions& options = {}) {
    return Recording::make(scenario::load(text, "saved.yaml", options).value())->hash();
}

TEST(BehaviorLevel, of_a_trace_that_states_none_is_that_of_its_release) {
    const auto level_of = [](const std::string& sample) {
        const StoredRun stored = open_run(source_path("tests/compat/") + sample).value();
        return stored.scenario.cluster.fixes.behavior_level();
    };
    EXPECT_EQ(level_of("7c202b3/dup-lost-response.trace"), BehaviorLevel::release_0_1);
    EXPECT_EQ(level_of("9b65f67/recordings/killed.journal.trace"), BehaviorLevel::release_0_2);
    EXPECT_EQ(level_of("4fb680f/traces/share-lock-expires.trace"), BehaviorLevel::release_0_3);
    EXPECT_EQ(behavior_level_of(this_product()), core::current_behavior_level);
}

TEST(BehaviorLevel, stays_with_a_scenario_that_is_written_and_loaded_again) {
    const scenario::Scenario old = group_basics({.behavior_level = BehaviorLevel::release_0_1});
    const std::uint64_t hash = Recording::make(old)->hash();
    EXPECT_NE(hash, Recording::make(group_basics())->hash());
    EXPECT_EQ(hash_of(scenario::to_yaml(old)), hash);
}

TEST(BehaviorLevel, is_stated_in_a_run_that_is_saved_with_actions) {
    const auto run = Recording::make(group_basics());
    const auto acted =
        Recording::act(*run, core::Instant{100'000'000}, scenario::Crash{node_ref("broker-1")}, {});
    EXPECT_EQ(hash_of(acted->save(), {.behavior_level = BehaviorLevel::release_0_1}),
              hash_of(acted->save()));
    EXPECT_THAT(run->save(), testing::Not(HasSubstr("behavior.level")));
}

TEST(BehaviorLevel, of_a_later_release_is_rejected_with_a_remedy) {
    const auto later =
        scenario::load(scenario::to_yaml(group_basics()) + "behavior.level: 99\n", "later.yaml");
    ASSERT_FALSE(later);
    EXPECT_THAT(later.error().lines(), testing::ElementsAre(HasSubstr("needs a later release")));
}

TEST(BehaviorLevel, of_a_later_release_does_not_keep_its_trace_from_opening) {
    const TraceHeader header{.scenario = scenario::to_yaml(group_basics()) + "behavior.level: 99\n",
                             .more = {{"behavior_level", "99"}}};
    EXPECT_FALSE(behavior_level_of(header));
    EXPECT_TRUE(scenario_of(header, "later.trace"));
}

}  // namespace
}  // namespace brokerscope::sim
