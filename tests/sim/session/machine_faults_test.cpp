// Faults of a machine's disk, processor and clocks, as a user of the cluster notices them.

#include "sim/judge/verdict/report.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <memory>

namespace brokerscope::sim {
namespace {

/// Fifty orders, one each 20 ms, to three synchronous copies that sync each; and one fault.
std::unique_ptr<sim::Run> prepare(std::string_view fault) {
    const std::string text = fmt::format(R"(scenario: machines
title: Machines fail
cluster:
  brokers: 3
  config: {{min.insync.replicas: 2}}
  topics: {{orders: {{replication.factor: 3, config: {{flush.messages: 1}}}}}}
clients:
  shop: {{producer: {{acks: all}}, send: {{topic: orders, count: 50, every: 20ms}}}}
  billing: {{consumer: {{group.id: billing}}, subscribe: orders, process: {{}}}}
faults: [{}]
expect: {{guarantee: none}}
)",
                                         fault);
    auto scenario = scenario::load(text, "machines.yaml");
    EXPECT_TRUE(scenario.has_value()) << scenario.error().lines().front();
    return std::make_unique<sim::Run>(std::move(*scenario));
}
Report report_with(std::string_view fault) {
    const auto run = prepare(fault);
    run->finish();
    return run->report();
}

const FaultRow& row(const Report& report) { return report.faults.at(0); }

TEST(MachineFaults, a_broker_whose_disk_fails_ends_and_comes_back) {
    for (const char* operation : {"write", "read"}) {
        const Report report = report_with(fmt::format(
            "{{at: 300ms, do: {{disk.error: {{node: leader(orders/0), operation: {}}}}}, for: 4s}}",
            operation));
        EXPECT_EQ(report.verdict, RunVerdict::as_expected) << to_text(report, "en", false, false);
        EXPECT_EQ(row(report).processes, 1) << operation;
        EXPECT_EQ(report.counts.acked, 50);
    }
}

TEST(MachineFaults, nothing_acknowledged_is_lost_wherever_a_broker_dies) {
    std::int64_t deaths = 0;
    for (int operation = 1; operation <= 60; ++operation)
        for (const char* applied : {"none", "whole"}) {
            const Report report = report_with(
                fmt::format("{{at: 200ms, do: {{crash-at: {{node: broker-{}, operation: {}, "
                            "applied: {}}}}}, for: 3s}}",
                            operation % 3 + 1, operation, applied));
            EXPECT_EQ(report.verdict, RunVerdict::as_expected)
                << operation << " " << applied << "\n"
                << to_text(report, "en", false, false);
            deaths += row(report).processes;
        }
    EXPECT_EQ(deaths, 120) << "each of them died where it was told to";
}

std::int64_t latency(std::string_view fault) {
    return report_with(fault).metrics.at("produce.latency.p50_ns");
}

TEST(MachineFaults, a_slow_disk_and_a_slow_processor_make_senders_wait) {
    const std::int64_t usual = latency("");
    for (const char* what : {"disk.slow", "cpu.slow"})
        EXPECT_GT(
            latency(fmt::format("{{at: 0s, do: {{{}: {{node: brokers, factor: 2000}}}}}}", what)),
            3 * usual)
            << what;
    EXPECT_LT(latency("{at: 0s, do: {disk.slow: brokers}, for: 10ms}"), 2 * usual) << "it ends";
}

TEST(MachineFaults, a_sender_whose_clock_is_hours_ahead_is_refused) {
    const Report report =
        report_with("{at: 500ms, do: {clock.skew: {node: shop, by: 2h}}, for: ever}");
    EXPECT_NEAR(static_cast<double>(report.counts.failed), 25, 2);
    EXPECT_EQ(report.counts.acked + report.counts.failed, 50);
}

TEST(MachineFaults, a_fast_clock_sends_more_often) {
    const auto sent = [](std::string_view fault) {
        const auto run = prepare(fault);
        run->run_until(core::Instant{0} + core::milliseconds(500));
        return run->history().counts().sent;
    };
    EXPECT_GT(sent("{at: 0s, do: {clock.drift: {node: shop, ppm: 500000}}}"), sent("") + 8);
}

}  // namespace
}  // namespace brokerscope::sim
