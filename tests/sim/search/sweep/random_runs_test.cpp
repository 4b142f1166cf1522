// How much the random scenarios test. BROKERSCOPE_THOROUGH=1 uses a large sample.

#include "sim/platform/crew.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "sim/search/sweep/sweep.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>

namespace brokerscope::sim {
namespace {

bool waits_for_all_replicas(const scenario::Client& client) {
    if (!client.producer) return true;
    const auto acks = client.producer->config.find("acks");
    return acks == client.producer->config.end() || (acks->second != "0" && acks->second != "1");
}

bool may_destroy_records(const scenario::Fault& fault) {
    static constexpr std::string_view words[] = {
        "power-loss",      "wipe",         "disk.corrupt", "disk.lose-write", "disk.misdirect",
        "operation: sync", "unclean: true"};
    const std::string text = to_yaml(fault);
    return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

/// acks=all, no lost or damaged disk, and no forced unclean election.
bool should_keep_records(std::uint64_t seed) {
    const auto scenario = scenario::load(ordinary_scenario(seed), "random");
    return scenario && std::ranges::all_of(scenario->clients, waits_for_all_replicas) &&
           std::ranges::none_of(scenario->faults, may_destroy_records);
}

/// Whether a lost record would have failed the run. Few of these settings also guarantee that.
bool enforces_lost_acked(std::uint64_t seed) {
    Run run(scenario::load(ordinary_scenario(seed), "random").value(), {.record = false});
    run.finish();
    return std::ranges::any_of(run.report().checks, [](const CheckRow& row) {
        return row.name == "lost-acked" && row.promise.given && row.status != Status::not_judged;
    });
}

TEST(RandomRuns, faults_have_an_effect_and_lost_acked_is_enforced) {
    const bool is_thorough = std::getenv("BROKERSCOPE_THOROUGH") != nullptr;
    const SeedRange seeds = is_thorough ? SeedRange{900'001, 902'000} : SeedRange{1, 100};
    Tally tally;
    sweep({swept_ordinary("")}, seeds, workers_of_this_machine(), tally,
          [](const SweepProgress&) { return true; });
    std::uint64_t safe = 0;
    std::uint64_t enforced = 0;
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
        if (!should_keep_records(seed)) continue;
        ++safe;
        if (enforces_lost_acked(seed)) ++enforced;
    }
    const SweepCoverage& all = tally.scenarios.at(0).coverage;
    std::cout << to_text(tally, false, false) << "lost-acked is enforced in " << enforced << " of "
              << safe << " runs that should keep their records\n";
    ASSERT_EQ(all.runs, seeds.count());
    EXPECT_LE(all.with_idle_fault * 100, all.runs * 15);
    EXPECT_LE(all.without_faults * 100, all.runs * 12) << "a run without faults has no idle one";
    ASSERT_GE(safe * 100, all.runs * 20);
    EXPECT_GE(enforced * 100, safe * 90);
}

TEST(RandomRuns, a_corrupt_log_does_not_keep_the_cleaner_busy) {
    auto scenario =
        scenario::load_file(source_path("tests/verdicts/cleaner-meets-a-corrupt-batch.yaml"));
    ASSERT_TRUE(scenario.has_value());
    const std::uint64_t seed = scenario->seed;
    SweptScenario limited = swept(*std::move(scenario), "cleaner", "");
    limited.inputs_max = 100'000;
    EXPECT_EQ(judge_run(limited, seed).fate, Fate::as_expected);
}

TEST(RandomRuns, give_no_false_alarm_on_the_newest_version) {
    const bool is_thorough = std::getenv("BROKERSCOPE_THOROUGH") != nullptr;
    SweptScenario swept = swept_ordinary("");
    swept.with_seed = [](std::uint64_t seed) -> std::expected<scenario::Scenario, std::string> {
        const std::string version = "cluster.version=" + to_string(core::release_lines.back());
        auto loaded = scenario::load(ordinary_scenario(seed), "random", {.sets = {version}});
        if (!loaded) return std::unexpected(loaded.error().lines().front());
        return *std::move(loaded);
    };
    Tally tally;
    sweep({swept}, is_thorough ? SeedRange{910'001, 912'000} : SeedRange{101, 200},
          workers_of_this_machine(), tally, [](const SweepProgress& now) {
              if (now.outcome != nullptr) {
                  EXPECT_TRUE(now.outcome->fate == Fate::as_expected ||
                              now.outcome->fate == Fate::idle_fault)
                      << now.outcome->seed << ": " << now.outcome->example;
              }
              return true;
          });
    EXPECT_GE(tally.runs(), 100U);
}

}  // namespace
}  // namespace brokerscope::sim
