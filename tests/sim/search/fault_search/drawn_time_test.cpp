// The keys of the scenario format for random faults: a distribution in `at`, and `fault.models`.

#include "sim/scenario/write/writer.h"
#include "sim/search/sweep/shrink.h"
#include "tests/sim/search/fault_search/safe_shop.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace brokerscope::sim {
namespace {

class FiringTimes final : public core::trace::EventSink {
public:
    void on_event(const core::trace::Event& event) override {
        if (std::holds_alternative<core::trace::FaultFired>(event.payload))
            times.insert(event.time);
    }
    std::set<core::Instant> times;
};

std::string error_with(const std::string& set) {
    const auto loaded = scenario::load_file(safe_shop_path, {.sets = {set}});
    return loaded ? "" : loaded.error().lines().front();
}

TEST(DrawnTime, depends_on_the_seed_and_counts_from_its_start) {
    scenario::Scenario scenario = safe_shop(
        "", {R"y(faults=[{at: "uniform(1s, 2s)", from: 5s, do: {pause: shop}, for: 1ms}])y"});
    FiringTimes firings;
    for (const std::uint64_t seed : {1u, 2u, 3u, 3u}) {
        scenario.seed = seed;
        sim::Run(scenario, {.record = false, .listener = &firings}).finish();
    }
    ASSERT_EQ(firings.times.size(), 3u);
    EXPECT_GE(*firings.times.begin(), core::Instant{} + core::seconds(6));
    EXPECT_LE(*firings.times.rbegin(), core::Instant{} + core::seconds(7));
}

TEST(DrawnTime, is_written_back_like_the_fault_models) {
    const scenario::Scenario scenario =
        safe_shop("", {R"y(faults=[{at: "exponential(2s)", from: 5s, do: {crash: shop}}])y",
                       R"("fault.models"=[power, network])"});
    const auto again = scenario::load(to_yaml(scenario), "again.yaml");
    ASSERT_TRUE(again) << again.error().lines().front();
    EXPECT_EQ(again->faults, scenario.faults);
    EXPECT_THAT(again->fault_models,
                testing::ElementsAre(scenario::FaultModel::network, scenario::FaultModel::power));
}

TEST(DrawnTime, mistakes_are_rejected) {
    using testing::HasSubstr;
    EXPECT_THAT(error_with(R"y(faults=[{at: "uniform(2s, 1s)", do: {crash: shop}}])y"),
                HasSubstr("uniform(1s, 5s)"));
    EXPECT_THAT(error_with("faults=[{at: 1s, from: 2s, do: {crash: shop}}]"),
                HasSubstr("requires"));
    EXPECT_THAT(error_with(R"("fault.models"=[one-borker])"), HasSubstr("one-broker"));
}

TEST(DrawnTime, becomes_a_fixed_time_when_shrunk) {
    const auto shrunk = shrink(
        safe_shop("acks-1",
                  {R"y(faults=[{at: "uniform(5s, 6s)", do: {power-loss: brokers}, for: 1s}])y"}),
        {.check = "lost-acked", .keeps_configuration = true});
    ASSERT_TRUE(shrunk) << shrunk.error();
    EXPECT_THAT(shrunk->text, testing::ContainsRegex("at: 5[0-9.]+m?s,"));
}

}  // namespace
}  // namespace brokerscope::sim
