#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"

#include <gmock/gmock.h>

#include <string>

namespace brokerscope::sim::scenario {
namespace {

using core::Fix;
using testing::HasSubstr;

auto with_version(const std::string& version) {
    return load("scenario: s\ntitle: t\ncluster: {version: " + version + R"(, topics: {t: {}}}
clients:
  old: {producer: {}, send: {topic: t}}
  current: {profile: java-4.1, producer: {}, send: {topic: t}}
expect: {}
)",
                "s.yaml");
}

TEST(ScenarioVersion, clients_follow_it_unless_they_have_a_profile) {
    const auto scenario = with_version("3.2.1");
    ASSERT_TRUE(scenario.has_value()) << scenario.error().lines().front();
    EXPECT_FALSE(scenario->cluster.fixes.has(Fix::kip_903));
    EXPECT_FALSE(scenario->clients[0].fixes_in(scenario->cluster).has(Fix::kafka_14196));
    EXPECT_TRUE(scenario->clients[1].fixes_in(scenario->cluster).has(Fix::kafka_14196));
}

TEST(ScenarioVersion, a_written_scenario_keeps_it) {
    for (const std::string version : {"2.0", "3.9.1", "\"4.1\"", "4.4"}) {
        const auto scenario = with_version(version);
        ASSERT_TRUE(scenario.has_value()) << version;
        const auto again = load(to_yaml(*scenario), "again.yaml");
        ASSERT_TRUE(again.has_value()) << again.error().lines().front();
        EXPECT_EQ(again->cluster, scenario->cluster) << version;
        EXPECT_EQ(again->clients, scenario->clients) << version;
    }
}

TEST(ScenarioVersion, an_unknown_one_gets_the_list) {
    for (const std::string version : {"4.5", "3.10", "4", "latest"}) {
        const auto scenario = with_version(version);
        ASSERT_FALSE(scenario.has_value()) << version;
        EXPECT_THAT(
            scenario.error().lines().front(),
            testing::AllOf(HasSubstr("s.yaml:3:"), HasSubstr("3.9, 4.0, 4.1, 4.2, 4.3, 4.4")));
    }
}

}  // namespace
}  // namespace brokerscope::sim::scenario
