// clock.forward has the same effect as waiting, and is rejected where it could not have.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/tell/report/report_text.h"
#include "tests/support/paths.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <utility>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

/// The verdict, the counts, what each check found, and how often each kind of expiry happened.
using WaitOutcome = std::map<std::string, std::int64_t>;

class ExpiryCounter final : public trace::EventSink {
public:
    void on_event(const trace::Event& event) override {
        if (event.time < core::Instant{0}) return;
        count<trace::ProducersExpired>(event, "producer expiries");
        count<trace::OffsetsExpired>(event, "offset expiries");
        count<trace::RecordsCompacted>(event, "compactions");
        count<trace::SegmentRolled>(event, "segment rolls");
        count<trace::BrokerFenced>(event, "fenced brokers");
        count<trace::IsrShrunk>(event, "ISR shrinks");
        count<trace::MemberLeft>(event, "departed members");
    }
    WaitOutcome outcome;

private:
    template <class Fact>
    void count(const trace::Event& event, const char* name) {
        if (std::holds_alternative<Fact>(event.payload)) ++outcome[name];
    }
};

WaitOutcome outcome_of_wait(const scenario::Scenario& scenario) {
    ExpiryCounter counter;
    sim::Run run(scenario, {.store_trace = false, .listener = &counter});
    run.finish();
    const Report report = run.report();
    WaitOutcome outcome = std::move(counter.outcome);
    outcome["verdict"] = static_cast<std::int64_t>(report.verdict);
    outcome["acked"] = report.counts.acked;
    outcome["polled"] = report.counts.polled;
    outcome["processed"] = report.counts.processed;
    outcome["retries"] = report.counts.retries;
    outcome["rebalances"] = report.counts.rebalances;
    for (const CheckRow& row : report.checks) {
        outcome[row.name] += row.found;
        outcome[row.name + " status"] += static_cast<std::int64_t>(row.status);
    }
    return outcome;
}

struct WaitSetup {
    std::string_view broker;
    std::string_view topic;
    std::string_view process;
    std::string_view commit = "after";
};

/// Billing crashes after five of ten records; audit stays online. `skipped` minutes pass, for real
/// or by clock.forward, before one more record is sent and billing returns.
scenario::Scenario waiting_scenario(const WaitSetup& setup, int skipped, bool for_real) {
    const int later = 5 + (for_real ? skipped : 0);
    const std::string forward =
        fmt::format("- {{at: 30s, do: {{clock.forward: {{by: {}min, over: 4min}}}}}}", skipped);
    auto loaded = scenario::load(fmt::format(R"(scenario: waiting
title: A long wait
duration: 1h
cluster:
  brokers: 3
  config: {{log.retention.check.interval.ms: 10s, offsets.retention.check.interval.ms: 10s,
           producer.id.expiration.check.interval.ms: 10s, offsets.topic.num.partitions: 1, {}}}
  topics: {{orders: {{replication.factor: 3, config: {{{}}}}}}}
clients:
  shop:
    send:
      - {{topic: orders, count: 10, every: 2s, key: "k{{n % 2}}"}}
      - {{topic: orders, start: {}min, key: last}}
  audit: {{consumer: {{group.id: audit, auto.offset.reset: earliest}}, subscribe: orders}}
  billing:
    consumer: {{group.id: billing, auto.offset.reset: earliest}}
    subscribe: orders
    process: {{effect: charge, commit: {}, {}}}
faults:
  - {{at: 9s, do: {{crash: billing}}, for: {}min}}
  {}
expect: {{}}
)",
                                             setup.broker, setup.topic, later, setup.commit,
                                             setup.process, later + 1, for_real ? "" : forward),
                                 "waiting.yaml");
    if (loaded) return std::move(*loaded);
    UNREACHABLE(loaded.error().lines().front());
}

/// The setup expires something after 15 minutes, which shows in `figure`.
void expect_same_as_waiting(const WaitSetup& setup, const std::string& figure) {
    WaitOutcome short_wait = outcome_of_wait(waiting_scenario(setup, 5, false));
    WaitOutcome long_wait = outcome_of_wait(waiting_scenario(setup, 15, false));
    EXPECT_EQ(short_wait, outcome_of_wait(waiting_scenario(setup, 5, true)));
    EXPECT_EQ(long_wait, outcome_of_wait(waiting_scenario(setup, 15, true)));
    EXPECT_GT(long_wait[figure], short_wait[figure]) << figure;
    EXPECT_EQ(long_wait["fenced brokers"], 0);
    EXPECT_EQ(long_wait["ISR shrinks"], 0);
    EXPECT_EQ(long_wait["retries"], 0);
    EXPECT_EQ(long_wait["departed members"], 1) << "only the one that crashed";
}

TEST(ClockForward, retention_deletes_the_same_records) {
    expect_same_as_waiting({.topic = "retention.ms: 15min"}, "lost-delivery");
}

TEST(ClockForward, offsets_expire_after_the_session_of_the_last_member) {
    expect_same_as_waiting({.broker = "offsets.retention.minutes: 15"}, "dup-effect");
}

TEST(ClockForward, producer_ids_expire) {
    expect_same_as_waiting({.broker = "producer.id.expiration.ms: 15min"}, "producer expiries");
}

TEST(ClockForward, segments_roll) {
    expect_same_as_waiting({.topic = "segment.ms: 15min"}, "segment rolls");
}

TEST(ClockForward, compaction_waits_for_its_lag) {
    expect_same_as_waiting({.topic = "cleanup.policy: compact, segment.ms: 1min, "
                                     "min.compaction.lag.ms: 15min"},
                           "compactions");
}

TEST(ClockForward, an_inbox_forgets) {
    expect_same_as_waiting(
        {.process = "sink: {sqlite: charges, inbox: insert-first, ttl: 15min}", .commit = "never"},
        "dup-effect");
}

TEST(ClockForward, the_default_week_of_retention_takes_an_hour_of_virtual_time) {
    for (const auto& [variant, lost] : {std::pair("", 5), std::pair("six-days", 0)}) {
        const auto week = scenario::load_file(
            source_path("tests/inputs/files/speed/default-week.yaml"), {.variant = variant});
        ASSERT_TRUE(week.has_value()) << week.error().lines().front();
        WaitOutcome outcome = outcome_of_wait(*week);
        EXPECT_EQ(outcome["verdict"], static_cast<std::int64_t>(RunVerdict::as_expected));
        EXPECT_EQ(outcome["processed"], outcome["acked"] - lost);
        EXPECT_EQ(outcome["offset expiries"] > 0, lost > 0);
    }
}

std::expected<scenario::Scenario, scenario::Diagnostics> load_forward(std::string_view rest) {
    return scenario::load(fmt::format(R"(scenario: skip
title: Skip
cluster: {{brokers: 1, topics: {{orders: {{}}}}}}
clients: {{shop: {{send: {{topic: orders, count: 1}}}}, billing: {{consumer: {{group.id: billing}}, subscribe: orders}}}}
expect: {{}}
{})",
                                      rest),
                          "skip.yaml");
}

TEST(ClockForward, a_run_that_ends_in_the_middle_does_not_pass) {
    const auto cut_short = load_forward(
        "duration: 1h\nfaults: [{after: {record.sent: {}, by: 30min}, do: {clock.forward: 7d}}]");
    ASSERT_TRUE(cut_short.has_value()) << cut_short.error().lines().front();
    sim::Run run(*cut_short);
    run.finish();
    const Report report = run.report();
    EXPECT_TRUE(report.faults.at(0).vacuous());
    EXPECT_NE(report.verdict, RunVerdict::as_expected) << to_text(report, "en", false, false);
}

TEST(ClockForward, bad_uses_are_rejected_with_a_remedy) {
    const std::pair<const char*, const char*> cases[] = {
        {"{at: 1s, do: {clock.forward: 0s}}", "longer than 0s"},
        {"{at: 1s, do: {clock.forward: {over: 1h}}}", "needs \"by\""},
        {"{at: 1s, do: {clock.forward: {by: 7d, over: 30min}}}",
         "more than three times offsets.retention.check.interval.ms (10min)"},
        {"{at: 90min, do: {clock.forward: 7d}}", "the run ends at 2h; increase \"duration\""},
        {"{at: 1s, do: {clock.forward: 7d}, for: 1h}", "cannot be undone"},
        {"{every: 1min, do: {clock.forward: 7d}}", "cannot repeat"},
        {"{at: 1s, do: {clock.forward: 40000d}}", "at most 100 years"},
        {"{at: 1s, do: {one.of: [{crash: shop}, {clock.forward: 0s}]}}", "longer than 0s"},
        {"{at: 1s, do: {clock.forward: 7d}}, "
         "{at: 70min, do: {reset-offsets: {group: billing, topic: orders, to: 1s}}}",
         "cannot be combined with a time"}};
    for (const auto& [fault, message] : cases) {
        const auto loaded = load_forward(fmt::format("duration: 2h\nfaults: [{}]", fault));
        ASSERT_FALSE(loaded.has_value()) << fault;
        EXPECT_THAT(loaded.error().lines().front(), HasSubstr(message));
        EXPECT_THAT(loaded.error().lines().front(), HasSubstr("skip.yaml:7:"));
    }
}

TEST(ClockForward, is_written_so_that_it_reads_back) {
    const auto loaded =
        load_forward("duration: 3h\nfaults: [{at: 1s, do: {clock.forward: {by: 7d, over: 2h}}}]");
    ASSERT_TRUE(loaded.has_value());
    const auto again = scenario::load(scenario::to_yaml(*loaded), "again.yaml");
    ASSERT_TRUE(again.has_value());
    EXPECT_TRUE(again->faults == loaded->faults);
}

}  // namespace
}  // namespace brokerscope::sim
