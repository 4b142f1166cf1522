// Many seeds from the command line: verdicts of a sweep, going on where it stopped, shares of
// several machines, random scenarios, and the smallest scenario that still finds the same.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace brokerscope::test {
namespace {

/// Somebody stops for a moment within the first second, in about two runs of three.
constexpr const char* by_chance = R"yaml(scenario: by-chance
title: A lost answer, now and then
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop:
    producer: {enable.idempotence: false, linger.ms: 0}
    send: {topic: orders, count: 10, every: 100ms}
faults:
  - {every: "exponential(1s)", to: 1s, do: {pause: shop}, for: 1ms}
expect: {acked: 10}
)yaml";

class Sweep : public ::testing::Test {
protected:
    Sweep() { write("by-chance.yaml", by_chance); }
    Output run(const std::string& arguments) { return run_brokerscope(arguments, folder_.path()); }
    void write(const std::string& name, const std::string& content) {
        std::ofstream(folder_.path() + "/" + name, std::ios::binary) << content;
    }
    std::string text_of(const std::string& name) {
        return run_shell("cat " + name, folder_.path()).text;
    }
    TemporaryFolder folder_;
};

bool has(const Output& output, const std::string& words) {
    return output.text.find(words) != std::string::npos;
}

TEST_F(Sweep, a_scenario_that_holds_with_every_seed) {
    const Output output = run("sweep dup-lost-response --seeds 1..20 --jobs 2");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_TRUE(has(output, "dup-lost-response  20 runs, seeds 1..20")) << output.text;
    EXPECT_TRUE(has(output, "verdict: as-expected")) << output.text;
}

TEST_F(Sweep, a_failure_comes_with_the_line_that_replays_it) {
    const Output output = run("sweep dup-lost-response --seeds 3..6 --set expect.dup-log=0 -v");
    EXPECT_TRUE(has(output, "shop/3 is in the log more than once. (4 runs)")) << output.text;
    EXPECT_EQ(output.exit, 1) << output.text;
    EXPECT_TRUE(has(output, "dup-log  4 runs, seeds 3, 4, 5, 6")) << output.text;
    const std::string line = "brokerscope run dup-lost-response --set expect.dup-log=0 --seed 3";
    EXPECT_TRUE(has(output, line)) << output.text;
    EXPECT_EQ(run(line.substr(12)).exit, 1);
}

TEST_F(Sweep, a_fault_must_strike_with_some_seed_not_with_each) {
    int vacuous = 0;
    for (const char* seed : {"1", "2", "3", "4"})
        vacuous += run(std::string("run by-chance.yaml -q --seed ") + seed).exit;
    EXPECT_GT(vacuous, 0);
    EXPECT_LT(vacuous, 4);
    const Output output = run("sweep by-chance.yaml --seeds 1..30");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_TRUE(has(output, "A fault had no effect in ")) << output.text;
    const Output never = run("sweep by-chance.yaml --seeds 1..5 --set 'faults.0.to=1ns'");
    EXPECT_EQ(never.exit, 1) << never.text;
    EXPECT_TRUE(has(never, "fault 0 pause had no effect with any seed")) << never.text;
    EXPECT_TRUE(has(never, "verdict: vacuous")) << never.text;
}

TEST_F(Sweep, goes_on_where_it_stopped) {
    ASSERT_EQ(run("sweep by-chance.yaml --seeds 1..10 --out a.json").exit, 0);
    ASSERT_EQ(run("sweep by-chance.yaml --seeds 1..25 --out a.json").exit, 0);
    ASSERT_EQ(run("sweep by-chance.yaml --seeds 1..25 --jobs 3 --out b.json").exit, 0);
    EXPECT_EQ(text_of("a.json"), text_of("b.json"));
    write("by-chance.yaml", std::string(by_chance) + "duration: 5min\n");
    const Output other = run("sweep by-chance.yaml --seeds 1..30 --out a.json");
    EXPECT_EQ(other.exit, 2) << other.text;
    EXPECT_TRUE(has(other, "cannot resume, because by-chance.yaml")) << other.text;
    EXPECT_EQ(run("sweep by-chance.yaml --out by-chance.yaml").exit, 2) << "it is an input";
    EXPECT_TRUE(text_of("by-chance.yaml").starts_with("scenario: by-chance"));
}

TEST_F(Sweep, two_machines_share_the_seeds_and_are_added_up) {
    const std::string program = build_path("bin/brokerscope") + " ";
    const std::string words = "sweep by-chance.yaml --seeds 1..25 --out part";
    for (const char* rank : {"0", "1"}) {
        std::string line = "OMPI_COMM_WORLD_SIZE=2 OMPI_COMM_WORLD_RANK=";
        line.append(rank).append(" ").append(program).append(words);
        ASSERT_EQ(run_shell(line, folder_.path()).exit, 0);
    }
    ASSERT_EQ(run("merge part.1-of-2 part.2-of-2 --out sum.json").exit, 0);
    ASSERT_EQ(run("sweep by-chance.yaml --seeds 1..25 --out whole.json").exit, 0);
    EXPECT_EQ(text_of("sum.json"), text_of("whole.json"));
    for (const char* rank : {"0", "1"}) {
        const std::string launcher = std::string("SLURM_NTASKS=2 SLURM_PROCID=") + rank + " ";
        ASSERT_EQ(run_shell(launcher + program + "sweep by-chance.yaml --seeds 1..25 --out step",
                            folder_.path())
                      .exit,
                  0);
    }
    EXPECT_EQ(text_of("part.2-of-2"), text_of("step.2-of-2"));
    const Output twice = run("merge part.1-of-2 part.1-of-2");
    EXPECT_EQ(twice.exit, 2);
    EXPECT_TRUE(has(twice, "seed 1 is also in an earlier file")) << twice.text;
}

TEST_F(Sweep, a_part_that_finds_something_fails_and_can_be_merged) {
    const std::string program = build_path("bin/brokerscope") + " ";
    const std::string words = "sweep dup-lost-response --seeds 1..5 --set expect.dup-log=0";
    for (const char* rank : {"0", "1"}) {
        const std::string launched =
            std::string("OMPI_COMM_WORLD_SIZE=2 OMPI_COMM_WORLD_RANK=") + rank + " " + program;
        EXPECT_EQ(run_shell(launched + words + " --out part", folder_.path()).exit, 1);
        EXPECT_EQ(run_shell(launched + words, folder_.path()).exit, 1);
    }
    const Output sum = run("merge part.1-of-2 part.2-of-2");
    EXPECT_EQ(sum.exit, 1) << sum.text;
    EXPECT_TRUE(has(sum, "is in the log more than once. (5 runs)")) << sum.text;
}

TEST_F(Sweep, a_folder_is_all_its_scenarios) {
    std::filesystem::create_directory(folder_.path() + "/mine");
    std::filesystem::rename(folder_.path() + "/by-chance.yaml", folder_.path() + "/mine/a.yaml");
    write("mine/b.yaml", by_chance);
    const Output output = run("sweep mine --seeds 1..20 --junit report.xml");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_TRUE(has(output, "2 of 2 scenarios as expected, 40 runs")) << output.text;
    EXPECT_NE(text_of("report.xml").find("tests=\"2\" failures=\"0\""), std::string::npos);
    std::filesystem::create_directory(folder_.path() + "/none");
    EXPECT_EQ(run("sweep none").exit, 2);
}

TEST_F(Sweep, interruption_keeps_what_is_done) {
    for (const std::string signal : {"INT", "TERM"}) {
        std::string line = "timeout -s ";
        line.append(signal).append(" 2 " + build_path("bin/brokerscope") + " sweep ");
        line.append("by-chance.yaml --seeds 1..100000000 --out kept-").append(signal);
        const Output output = run_shell(line + "; echo exit $?", folder_.path());
        EXPECT_TRUE(has(output, "exit 124") || has(output, "exit 130")) << output.text;
        EXPECT_TRUE(has(output, "verdict: ")) << output.text;
        const Output merged = run("merge kept-" + signal);
        EXPECT_EQ(merged.exit, 1) << merged.text;
        EXPECT_TRUE(has(merged, "the sweep is unfinished")) << merged.text;
    }
}

TEST_F(Sweep, a_random_scenario_can_be_printed_and_run) {
    ASSERT_EQ(run("sweep --print 3 > random-3.yaml").exit, 0);
    EXPECT_NE(run("run random-3.yaml").exit, 2) << run("run random-3.yaml").text;
    const Output output = run("sweep --random --seeds 1..5 --save found");
    EXPECT_TRUE(has(output, "random  5 runs, seeds 1..5")) << output.text;
}

TEST_F(Sweep, refuses_what_makes_no_sense) {
    for (const char* words :
         {"sweep", "sweep --random dup-lost-response", "sweep dup-lost-response --seeds 9..1",
          "sweep dup-lost-response --seeds x", "sweep dup-lost-response --shard 3/2",
          "sweep no-such-scenario", "sweep dup-lost-response --jobs 0", "merge", "merge none.json",
          "sweep dup-lost-response --save found"})
        EXPECT_EQ(run(words).exit, 2) << words;
    EXPECT_EQ(run("sweep by-chance.yaml --seeds 1..2 --out /no/such/folder/x").exit, 1);
}

TEST_F(Sweep, shrink_writes_a_scenario_that_still_finds_it) {
    const Output shrunk = run("shrink dup-lost-response --seed 1 --out least.yaml");
    EXPECT_EQ(shrunk.exit, 0) << shrunk.text;
    EXPECT_TRUE(has(shrunk, "still triggers dup-log")) << shrunk.text;
    const Output least = run("run least.yaml");
    EXPECT_EQ(least.exit, 0) << text_of("least.yaml") << least.text;
    EXPECT_TRUE(has(least, "1 record in orders")) << text_of("least.yaml") << least.text;
    const Output nothing = run("shrink by-chance.yaml");
    EXPECT_EQ(nothing.exit, 1) << nothing.text;
    EXPECT_TRUE(has(nothing, "nothing to shrink")) << nothing.text;
}

}  // namespace
}  // namespace brokerscope::test
