#include "sim/search/fault_search/fault_search.h"

#include "tests/sim/search/fault_search/safe_shop.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using enum scenario::FaultModel;

Watch watch_check(const std::string& check) {
    return {check, [check](const Report& report) { return found_by(report, check) > 0; }};
}

Watch watch_failed_sends() {
    return {"availability",
            [](const Report& report) { return report.counts.failed + report.counts.unknown > 0; }};
}

FaultSearchResult searched(const scenario::Scenario& scenario, const FaultSearchOptions& options) {
    auto result = search_faults(scenario, options);
    ASSERT(result.has_value(), "the scenario cannot be searched");
    EXPECT_TRUE(result->defects.empty()) << result->defects.front().what;
    return std::move(*result);
}

/// The variant passes as written, the search finds its violation, and the failure shrinks to a
/// scenario with the same configuration that fails by itself.
void expect_found(const std::string& variant, scenario::FaultModel model,
                  const std::string& check) {
    const scenario::Scenario scenario = safe_shop(variant);
    EXPECT_EQ(report_of(scenario).verdict, RunVerdict::as_expected);
    const Watch watch = watch_check(check);
    const auto found =
        searched(scenario, {.models = {model}, .watches = {watch}, .seeds = {1, 40}}).found.front();
    if (!found) FAIL() << "not found within 40 runs";
    const auto shrunk = shrink_failure(found->scenario, watch);
    ASSERT_TRUE(shrunk) << shrunk.error();
    SCOPED_TRACE(shrunk->text);
    EXPECT_GE(shrunk->scenario.faults.size(), 1u);
    EXPECT_LE(shrunk->scenario.faults.size(), 3u);
    EXPECT_FALSE(shrunk->text.contains("leader(") || shrunk->text.contains("any("));
    EXPECT_EQ(shrunk->scenario.cluster, scenario.cluster);
    const Report before = report_of(found->scenario), after = report_of(shrunk->scenario);
    EXPECT_EQ(after.verdict, RunVerdict::not_as_expected);
    EXPECT_GT(found_by(after, check), 0);
    EXPECT_LE(after.virtual_time_ns, before.virtual_time_ns);
    EXPECT_LE(after.counts.sent, before.counts.sent);
}

TEST(FaultSearch, finds_the_loss_with_acks_1) { expect_found("acks-1", one_broker, "lost-acked"); }
TEST(FaultSearch, finds_the_loss_with_min_isr_1) {
    expect_found("min-isr-1", one_broker, "lost-acked");
}
TEST(FaultSearch, finds_the_loss_in_an_unclean_election) {
    expect_found("unclean-election", network, "lost-acked");
}
TEST(FaultSearch, finds_a_duplicate_without_idempotence) {
    expect_found("duplicates", network, "dup-log");
}
TEST(FaultSearch, finds_a_reordering_without_idempotence) {
    expect_found("reordering", network, "order-log");
}
TEST(FaultSearch, finds_the_skip_with_auto_commit_and_a_thread_pool) {
    expect_found("thread-pool", clients, "lost-effect");
}
TEST(FaultSearch, finds_the_skip_with_a_commit_before_processing) {
    expect_found("commit-first", clients, "lost-effect");
}
TEST(FaultSearch, finds_the_skip_with_reset_to_latest) {
    expect_found("reset-latest", clients, "lost-effect");
}
TEST(FaultSearch, finds_the_repetition_with_one_replica_of_the_offsets) {
    expect_found("one-offsets-replica", one_broker, "dup-effect");
}

TEST(FaultSearch, finds_the_loss_with_min_isr_1_in_a_short_burst) {
    // The first record that waits for the ISR to shrink has been written back to disk by then.
    const auto burst =
        safe_shop("min-isr-1", {"cluster.topics.orders.partitions=1",
                                "clients.shop.send={topic: orders, count: 20, every: 10ms}"});
    EXPECT_TRUE(
        searched(burst,
                 {.models = {one_broker}, .watches = {watch_check("lost-acked")}, .seeds = {1, 60}})
            .found.front());
}

TEST(FaultSearch, other_models_do_not_hide_the_loss_with_min_isr_1) {
    EXPECT_TRUE(
        searched(safe_shop("min-isr-1"), {.models = {one_broker, one_rack, network, clients},
                                          .watches = {watch_check("lost-acked")},
                                          .seeds = {1, 60}})
            .found.front());
}

TEST(FaultSearch, a_run_lasts_until_an_idle_group_notices_that_its_offsets_are_lost) {
    const auto idle =
        safe_shop("one-offsets-replica", {R"("fault.models"=one-broker)",
                                          "faults=[{at: 15s, do: {power-loss: {node: "
                                          "coordinator(group billing), keep: none}}, for: 12s}]"});
    EXPECT_EQ(found_by(report_of(idle), "dup-effect"), 100);
}

TEST(FaultSearch, the_safe_configuration_survives_and_the_result_says_what_was_tried) {
    const Watch fails{
        "verdict", [](const Report& report) { return report.verdict != RunVerdict::as_expected; }};
    const FaultSearchResult result =
        searched(safe_shop(),
                 {.models = {one_broker, network, clients}, .watches = {fails}, .seeds = {1, 45}});
    EXPECT_FALSE(result.found.front());
    EXPECT_EQ(result.tried.runs, 45u);
    EXPECT_EQ(result.tried.runs_with_faults, 45u);
    EXPECT_EQ(result.tried.by_model.size(), 3u);
    for (const char* step : {"response-in-flight", "processed-not-committed", "isr-shrunk"})
        EXPECT_TRUE(result.tried.by_step.contains(step)) << step;
}

TEST(FaultSearch, a_power_loss_loses_records_unless_each_write_is_flushed) {
    const FaultSearchOptions options{
        .models = {power}, .watches = {watch_check("lost-acked")}, .seeds = {1, 15}};
    EXPECT_TRUE(searched(safe_shop(), options).found.front());
    const auto flushing = safe_shop("", {"cluster.topics.orders.config={flush.messages: 1}"});
    EXPECT_FALSE(searched(flushing, options).found.front());
}

TEST(FaultSearch, writes_fail_only_if_they_need_every_broker) {
    const FaultSearchOptions options{
        .models = {one_broker}, .watches = {watch_failed_sends()}, .seeds = {1, 20}};
    EXPECT_FALSE(searched(safe_shop(), options).found.front());
    const auto strict = safe_shop("", {R"(cluster.config."min.insync.replicas"=3)"});
    EXPECT_TRUE(searched(strict, options).found.front());
}

TEST(FaultSearch, the_result_does_not_depend_on_the_workers) {
    const auto with = [](int workers) {
        return searched(safe_shop("acks-1"),
                        {.models = {one_broker, network},
                         .watches = {watch_check("lost-acked"), watch_check("dup-log")},
                         .workers = workers});
    };
    const FaultSearchResult one = with(1), many = with(5);
    EXPECT_EQ(one.tried, many.tried);
    EXPECT_LT(one.tried.runs, 200u);
    for (std::size_t i = 0; i < 2; ++i) {
        const std::optional<FailingRun>&first = one.found[i], &second = many.found[i];
        if (!first || !second) FAIL() << "watch " << i << " found nothing";
        EXPECT_EQ(first->seed, second->seed);
        EXPECT_EQ(first->scenario, second->scenario);
    }
}

TEST(FaultSearch, can_be_interrupted) {
    const FaultSearchResult result = searched(
        safe_shop(),
        {.models = {clients}, .go_on = [](std::uint64_t done, std::uint64_t) { return done < 3; }});
    EXPECT_TRUE(result.is_interrupted);
    EXPECT_EQ(result.tried.runs, 3u);
}

}  // namespace
}  // namespace brokerscope::sim
