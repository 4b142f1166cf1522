// The fault search of a run on the screen.

#include "sim/screen/playback/marks.h"
#include "sim/screen/search/run_search.h"
#include "tests/sim/screen/viewer/runs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using testing::Contains;
using testing::HasSubstr;

bool always() { return true; }

RunPtr shop(const std::string& acks, const std::string& more = "") {
    return run_of(R"(
scenario: shop
title: Shop
cluster:
  config: {offsets.topic.num.partitions: 1}
  topics: {orders: {replicas: [[1, 2, 3]], config: {min.insync.replicas: 2}}}
clients:
  shop: {producer: {linger.ms: 0, acks: )" +
                  acks + R"(}, send: {topic: orders, count: 4, every: 100ms}}
expect: {}
)" + more);
}

std::uint64_t first_failure(const SearchReport& report) {
    for (const CoverageTable::Cell& cell : report.table.rows.at(0).cells)
        if (cell.runs.failed > 0) return cell.runs.first_failed;
    return 0;
}

TEST(RunSearch, a_failing_cell_leads_to_a_smaller_run_that_fails) {
    RunSearch search =
        RunSearch::start(*shop("1"), nullptr, {"at-least-once"}, "en", always).value();
    while (!search.report("en").has_failed && !search.report("en").is_finished)
        search.advance(always);
    const SearchReport report = search.report("en");
    EXPECT_THAT(report.headline, HasSubstr("at-least-once fails in"));
    const RunPtr small = run_of(search.minimized(first_failure(report), {}).value());
    EXPECT_GT(count_harm(small->harms(), trace::EventId{trace::no_event.value - 1}).lost, 0);
    EXPECT_LE(small->scenario().faults.size(), 2U) << "keep it from the followers, then fail";
    EXPECT_FALSE(search.minimized(1'000'000, {}));
}

TEST(RunSearch, asks_about_the_check_that_the_scenario_names) {
    scenario::Scenario story = shop("all")->scenario();
    EXPECT_EQ(usual_guarantee(story), "at-least-once");
    story.expect.checks.push_back({.name = "order-key"});
    EXPECT_EQ(usual_guarantee(story), "key-order");
}

TEST(RunMarks, one_bar_names_all_brokers_that_fail_together) {
    const RunPtr run = shop("all", R"(faults:
  - {at: 1s, do: {power-loss: {node: broker-1}}, for: 2s}
  - {at: 1s, do: {power-loss: {node: broker-2}}, for: 2s}
)");
    auto bars = RunMarks(*run, "en").timeline(Playhead(run), Future::shown).marks;
    std::erase_if(bars, [](const scene::TimelineMark& one) { return !one.until; });
    ASSERT_EQ(bars.size(), 1U);
    EXPECT_EQ(bars.front().label, "broker-1, broker-2 lost power");
    EXPECT_EQ(bars.front().until, core::Instant{} + core::seconds(3));
}

TEST(RunSearch, an_unfinished_search_claims_no_pass) {
    RunSearch search =
        RunSearch::start(*shop("all"), nullptr, {"at-least-once"}, "en", always).value();
    search.advance(always);
    const SearchReport report = search.report("en");
    EXPECT_FALSE(report.is_finished || report.has_failed);
    EXPECT_THAT(report.headline, HasSubstr("so far, in 12 of"));
    EXPECT_THAT(report.sentences, Contains(HasSubstr("Never tried: disk faults")));
}

TEST(RunSearch, leaves_out_faults_with_which_every_cell_would_fail) {
    const RunPtr failing = shop("1", R"(
faults:
  - {at: 150ms, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 1s}
  - {at: 450ms, do: {crash: broker-1}, for: 15s}
)");
    const RunSearch search =
        RunSearch::start(*failing, nullptr, {"at-least-once"}, "en", always).value();
    EXPECT_THAT(search.report("en").sentences, Contains(HasSubstr("own faults were left out")));
}

TEST(RunSearch, says_so_if_the_guarantee_fails_without_faults) {
    const auto refused = RunSearch::start(*run_of(R"(
scenario: late
title: Late
cluster: {topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 3}}
  billing: {start: 2s, consumer: {group.id: billing}, subscribe: [orders], process: {effect: charge}}
expect: {})"),
                                          nullptr, {"at-least-once"}, "en", always);
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error(), HasSubstr("even without faults"));
}

}  // namespace
}  // namespace brokerscope::sim
