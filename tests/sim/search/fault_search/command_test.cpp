// `sweep --faults`, as a user runs it.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class SweepWithFaults : public CommandFolder {
protected:
    SweepWithFaults() { shell("cp " + input_file("sweep-without-faults.yaml") + " calm.yaml"); }
};

TEST_F(SweepWithFaults, a_failure_is_replayed_by_its_command_and_saved) {
    const Output found = run("sweep calm.yaml --faults one-broker --seeds 1..4 --save out");
    EXPECT_EQ(found.exit, 1) << found.text;
    EXPECT_THAT(found.text, HasSubstr("explain out/sweep-without-faults-lost-acked-seed-"));
    const Output details = run("sweep calm.yaml --faults one-broker --seeds 1..4 -v");
    const auto replay = std::ranges::find_if(
        details.lines, [](const std::string& line) { return line.ends_with("run -"); });
    ASSERT_NE(replay, details.lines.end()) << details.text;
    for (const std::string& command :
         {*replay, std::string("brokerscope run out/*.yaml"),
          std::string("brokerscope shrink out/*.yaml -q | brokerscope run -")}) {
        const Output again = shell(command);
        EXPECT_EQ(again.exit, 1) << command << again.text;
        EXPECT_THAT(again.text, HasSubstr("verdict: not-as-expected")) << command;
    }
}

TEST_F(SweepWithFaults, one_check_that_breaks_in_two_ways_has_two_causes) {
    const std::string sweep = "sweep calm.yaml --faults one-broker,power --seeds 1..12";
    const Output found = run(sweep + " --save out --out sum.json");
    EXPECT_THAT(found.text, ContainsRegex("1[.] shop/. was acknowledged, and then lost[.] [(]"));
    EXPECT_THAT(found.text, HasSubstr("before the record was replicated (acks=1)."));
    EXPECT_THAT(found.text, HasSubstr("no longer had the record."));
    EXPECT_THAT(found.text, Not(HasSubstr("lost-acked  ")));
    EXPECT_THAT(found.text, HasSubstr(shell("brokerscope merge sum.json").text));
    // Each saved file fails for the cause under which it is listed.
    EXPECT_THAT(run("explain out/*-seed-2.yaml").text, HasSubstr("lost power before flushing it."));
    EXPECT_THAT(run("explain out/*-seed-3.yaml").text,
                HasSubstr("before the record was replicated (acks=1)."));
}

TEST_F(SweepWithFaults, a_long_search_tells_a_cause_before_it_ends) {
    const Output first = shell(
        "timeout 60 brokerscope sweep calm.yaml --faults one-broker --seeds 1..1000000 2>&1 | "
        "grep -m 1 Found:");
    EXPECT_THAT(first.text, HasSubstr("was acknowledged, and then lost."));
}

TEST_F(SweepWithFaults, a_pass_says_what_was_tried_and_what_was_not) {
    const std::string sweep =
        "sweep calm.yaml --set clients.shop.producer.acks=all --faults one-broker --seeds 1..5";
    const Output passed = run(sweep);
    EXPECT_EQ(passed.exit, 0) << passed.text;
    EXPECT_THAT(passed.text, ContainsRegex("Tried [1-5] of [0-9,]+ single faults"));
    EXPECT_THAT(passed.text, HasSubstr("No run had several faults."));
    EXPECT_THAT(passed.text, ContainsRegex("Never tried: .*network faults"));
    EXPECT_THAT(passed.text, HasSubstr("For the whole search, run seeds 1.."));
    const std::string details = run(sweep + " -v").text;
    EXPECT_THAT(details, ContainsRegex("Added [0-9]+ faults in 5 of 5 runs"));
    EXPECT_THAT(details, ContainsRegex("by kind: .*broker-power-loss"));
    EXPECT_THAT(details, ContainsRegex("by step: .*response-in-flight"));
    EXPECT_THAT(details, HasSubstr("Steps without a fault: "));
    EXPECT_THAT(run(sweep + " -v --lang zh").text, HasSubstr("按步骤："));
}

TEST_F(SweepWithFaults, a_search_that_adds_no_fault_does_not_pass) {
    const Output none = run("sweep calm.yaml --set 'clients={}' --faults clients --seeds 1..2");
    EXPECT_EQ(none.exit, 1) << none.text;
    EXPECT_THAT(none.text, HasSubstr("no fault was added"));
    EXPECT_THAT(none.text, HasSubstr("verdict: vacuous"));
}

TEST_F(SweepWithFaults, shards_and_resumed_sweeps_add_up_to_the_whole) {
    const std::string sweep = "sweep calm.yaml --faults network,one-broker -q ";
    run(sweep + "--seeds 1..8 --jobs 3 --out whole.json");
    run(sweep + "--seeds 1..8 --shard 1/2 --out a.json");
    run(sweep + "--seeds 1..8 --shard 2/2 --out b.json");
    EXPECT_EQ(run("merge b.json a.json -q --out merged.json --junit merged.xml").exit, 1);
    run(sweep + "--seeds 1..3 --out resumed.json");
    run(sweep + "--seeds 1..8 --out resumed.json");
    EXPECT_THAT(read("whole.json"), HasSubstr(R"("runs_with_faults": 8)"));
    EXPECT_EQ(read("merged.json"), read("whole.json"));
    EXPECT_EQ(read("resumed.json"), read("whole.json"));
    EXPECT_THAT(read("merged.xml"), HasSubstr("--faults one-broker,network --print"));
}

TEST_F(SweepWithFaults, the_scenario_can_name_its_models) {
    write("own.yaml", read("calm.yaml") + "fault.models: [clients]\n");
    EXPECT_THAT(run("sweep own.yaml --seeds 1 -v").text, HasSubstr("client-crash 1"));
    EXPECT_THAT(run("sweep own.yaml --seeds 1 --faults power -v").text, Not(HasSubstr("client-")));
    EXPECT_THAT(run("sweep own.yaml --seeds 1 --faults none").text,
                HasSubstr("No fault was tried"));
    EXPECT_THAT(run("show own.yaml").text, HasSubstr("fault.models: [clients]"));
    EXPECT_THAT(run("schema").text, HasSubstr("\"fault.models\""));
}

TEST_F(SweepWithFaults, a_missed_count_is_not_reproduced_by_sending_less) {
    run("sweep calm.yaml --set 'expect={acked: 200}' --faults clients --seeds 1..6 --save out");
    const std::string saved = read("out/*.yaml");
    EXPECT_THAT(saved, HasSubstr("count: 200"));
    EXPECT_THAT(saved, HasSubstr("crash: shop"));
}

TEST_F(SweepWithFaults, bad_usage_is_rejected) {
    const Output unknown = run("sweep calm.yaml --faults one-broker,disks");
    EXPECT_EQ(unknown.exit, 2);
    EXPECT_THAT(unknown.text,
                HasSubstr("\"disks\" is not a fault model; the models are one-broker"));
    for (const char* arguments :
         {"calm.yaml --faults ''", "--random --faults power", "--faults power --print 1",
          "calm.yaml a.yaml --faults power --print 1", "calm.yaml --save out"})
        EXPECT_EQ(run(std::string("sweep ") + arguments).exit, 2) << arguments;
}

}  // namespace
}  // namespace brokerscope::test
