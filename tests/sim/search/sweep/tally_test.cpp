#include "sim/search/sweep/tally.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim {
namespace {

ScenarioTally fresh(std::string name = "story") {
    return {.name = std::move(name),
            .replay = "brokerscope run story --seed {seed}",
            .content = "ab",
            .faults = {{"0 crash", 0}, {"1 lose", 0}}};
}

/// Every third seed finds something; the second fault strikes with one seed of ten.
RunOutcome outcome(std::uint64_t seed) {
    RunOutcome run{.seed = seed, .struck = {true, seed % 10 == 0}};
    if (seed % 10 != 0) run.fate = Fate::idle_fault;
    run.coverage = {
        .runs = 1,
        .with_idle_fault = seed % 10 != 0 ? 1u : 0u,
        .checks = {{"lost-acked", {.guaranteed = seed % 2, .not_judged = 0}},
                   {"unseen", {.guaranteed = 0, .not_judged = seed % 5 == 0 ? 1u : 0u}}}};
    if (seed % 7 == 0) run.coverage.rare_states["two-quorum-leaders"] = 1;
    if (seed % 3 == 0) {
        run.fate = Fate::not_as_expected;
        run.what = "dup-log";
        run.example = "dup-log found " + std::to_string(seed);
    }
    return run;
}

TEST(Tally, is_the_same_in_whatever_order_runs_end) {
    ScenarioTally forwards = fresh(), backwards = fresh();
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        forwards.add(outcome(seed));
        backwards.add(outcome(101 - seed));
    }
    EXPECT_EQ(forwards, backwards);
    const Finding& finding = forwards.findings.at("dup-log");
    EXPECT_EQ(finding.runs, 33u);
    EXPECT_EQ(finding.seeds, (std::vector<std::uint64_t>{3, 6, 9, 12, 15}));
    EXPECT_EQ(finding.example, "dup-log found 3");
    EXPECT_EQ(forwards.replay_of(3), "brokerscope run story --seed 3");
}

TEST(Tally, parts_add_up_to_the_whole) {
    Tally whole{{fresh()}}, one{{fresh()}}, two{{fresh()}};
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        whole.scenarios[0].add(outcome(seed));
        (seed <= 40 ? one : two).scenarios[0].add(outcome(seed));
    }
    ASSERT_TRUE(two.add(one));
    EXPECT_EQ(two, whole);
    EXPECT_FALSE(two.add(one)) << "the same seeds again";
    one.scenarios[0].content = "cd";
    EXPECT_FALSE(one.add(whole)) << "another scenario";
}

TEST(Tally, a_fault_that_struck_with_some_seed_makes_no_sweep_vacuous) {
    Tally tally{{fresh()}};
    tally.scenarios[0].add(outcome(1));
    EXPECT_EQ(tally.verdict(), SweepVerdict::vacuous);
    tally.scenarios[0].add(outcome(10));
    EXPECT_EQ(tally.verdict(), SweepVerdict::as_expected);
    tally.scenarios[0].add({.seed = 2, .fate = Fate::inconclusive, .what = "unseen not judged"});
    EXPECT_EQ(tally.verdict(), SweepVerdict::inconclusive);
    tally.scenarios[0].add(outcome(3));
    EXPECT_EQ(tally.verdict(), SweepVerdict::not_as_expected);
    tally.scenarios[0].add({.seed = 4, .fate = Fate::died, .what = "an assertion"});
    EXPECT_EQ(tally.verdict(), SweepVerdict::invariant_broken);
}

TEST(Tally, reads_what_it_wrote_and_nothing_else) {
    Tally tally{{fresh(), fresh("other")}};
    for (std::uint64_t seed = 1; seed <= 10; ++seed) tally.scenarios[0].add(outcome(seed));
    tally.scenarios[1].add({.seed = 4, .fate = Fate::died, .what = "signal \x01 \xff"});
    const auto read = read_tally(to_json(tally));
    ASSERT_TRUE(read) << read.error();
    EXPECT_EQ(read->scenarios[0], tally.scenarios[0]);
    for (const char* wrong :
         {"", "[]", "{}", "null", "{\"scenarios\": [{}]}", "{\"scenarios\": 3}"})
        EXPECT_FALSE(read_tally(wrong)) << wrong;
}

TEST(Tally, reports_enforcement_and_idle_faults_also_of_failed_runs) {
    Tally tally{{fresh()}};
    for (std::uint64_t seed = 1; seed <= 20; ++seed) tally.scenarios[0].add(outcome(seed));
    EXPECT_FALSE(to_text(tally, false, false).contains("lost-acked\n")) << "the table is for -v";
    const std::string text = to_text(tally, false, true);
    EXPECT_TRUE(text.contains("          10           0  lost-acked\n")) << text;
    EXPECT_TRUE(text.contains("           0           4  unseen\n")) << text;
    EXPECT_TRUE(text.contains("A fault had no effect in 18 of 20 runs (90.0%).")) << text;
}

TEST(Tally, runs_from_a_file_without_coverage_are_not_counted_as_unenforced) {
    auto older = read_tally(R"({"scenarios": [{"name": "story", "replay": "", "content": "ab",
        "seeds": "1..4", "findings": [],
        "counts": {"as-expected": 4, "idle-fault": 0, "not-as-expected": 0,
                   "invariant-broken": 0, "died": 0},
        "faults": [{"fault": "0 crash", "struck": 4}, {"fault": "1 lose", "struck": 4}]}]})");
    ASSERT_TRUE(older) << older.error();
    EXPECT_FALSE(to_text(*older, false, true).contains("guaranteed"));
    Tally newer{{fresh()}};
    newer.scenarios[0].add(outcome(5));
    ASSERT_TRUE(older->add(newer));
    EXPECT_TRUE(to_text(*older, false, false).contains("cover only 1 of the 5 runs"));
}

TEST(Tally, junit_has_a_case_a_scenario_and_is_xml) {
    Tally tally{{fresh("a<b"), fresh("well")}};
    tally.scenarios[0].add({.seed = 1, .fate = Fate::died, .what = "x < y && \"z\""});
    tally.scenarios[1].add({.seed = 10, .struck = {true, true}});
    const std::string xml = to_junit(tally);
    EXPECT_TRUE(xml.contains("tests=\"2\" failures=\"1\"")) << xml;
    EXPECT_TRUE(xml.contains("name=\"a&lt;b\"")) << xml;
    EXPECT_TRUE(xml.contains("x &lt; y &amp;&amp; &quot;z&quot;")) << xml;
}

}  // namespace
}  // namespace brokerscope::sim
