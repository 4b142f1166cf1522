// The share that a progress line shows follows the work that a run has really done.

#include "sim/run/run_progress.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::sim {
namespace {

scenario::Scenario progress_scenario(std::string_view send, std::string_view consumer,
                                     std::string_view rest = "") {
    auto loaded = scenario::load(fmt::format(R"(scenario: long
title: A long run
duration: 1h
cluster: {{brokers: 3, topics: {{orders: {{replication.factor: 3}}}}}}
clients:
  shop: {{send: {{topic: orders, {}}}}}
  billing: {{consumer: {{group.id: billing, auto.offset.reset: earliest}}, subscribe: orders, {}}}
expect: {{}}
{})",
                                             send, consumer, rest),
                                 "long.yaml");
    if (loaded) return std::move(*loaded);
    UNREACHABLE(loaded.error().lines().front());
}

/// Compares the estimate with the share of all events, every ten virtual seconds.
void expect_truthful_progress(const scenario::Scenario& scenario) {
    const RunProgress progress(scenario);
    sim::Run run(scenario, {.store_trace = false});
    std::vector<std::pair<std::optional<double>, std::uint64_t>> samples;
    for (core::Instant now{0}; run.run_until(now); now = now + core::seconds(10))
        samples.emplace_back(progress.share_done(now, run.history().counts().sent), run.events());
    ASSERT_GT(samples.size(), 20U);
    for (const auto& [share, events] : samples) {
        const double truth = static_cast<double>(events) / static_cast<double>(run.events());
        // Only at the very end may the estimate be unknown.
        EXPECT_NEAR(share.value_or(1), truth, 0.2);
        EXPECT_LT(share.value_or(0), 1);
    }
}

TEST(RunProgress, follows_the_wait_for_a_late_consumer) {
    expect_truthful_progress(progress_scenario("count: 3", "start: 10min"));
}

TEST(RunProgress, follows_the_wait_for_a_fault_to_end) {
    expect_truthful_progress(
        progress_scenario("count: 3", "", "faults: [{at: 5min, do: {crash: billing}, for: 5min}]"));
}

TEST(RunProgress, follows_slow_sending_and_slow_processing) {
    expect_truthful_progress(progress_scenario("count: 3, every: 5min", ""));
    expect_truthful_progress(progress_scenario("count: 200", "process: {takes: 1400ms}"));
}

TEST(RunProgress, follows_the_records_of_a_busy_run) {
    const RunProgress progress(progress_scenario("count: 1000000", ""));
    EXPECT_NEAR(progress.share_done(core::Instant{0} + core::seconds(1), 250'000).value_or(0), 0.25,
                0.01);
}

TEST(RunProgress, ends_where_the_caller_stops) {
    const RunProgress progress(progress_scenario("count: 3", "start: 50min"),
                               core::Instant{0} + core::seconds(600));
    EXPECT_NEAR(progress.share_done(core::Instant{0} + core::seconds(300), 3).value_or(0), 0.5,
                0.01);
}

TEST(RunProgress, shows_no_share_where_the_end_is_unknown) {
    const core::Instant now = core::Instant{0} + core::seconds(60);
    EXPECT_FALSE(RunProgress(progress_scenario("count: 3", "")).share_done(now, 3));
    EXPECT_FALSE(
        RunProgress(progress_scenario("count: 3, every: 5min", "", "until: {isr.shrunk: {}}"))
            .share_done(now, 1));
}

}  // namespace
}  // namespace brokerscope::sim
