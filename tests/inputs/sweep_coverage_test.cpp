// What a sweep says about the checks and faults that it exercised, and inconclusive runs.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class SweepCoverageReport : public CommandFolder {
protected:
    SweepCoverageReport() {
        shell("cp " + input_file("sweep-without-faults.yaml") + " calm.yaml");
        // The records are still on the disk, but no broker is left to read them from.
        write("unreadable.yaml", R"(scenario: unreadable
title: The only broker stays down
cluster: {brokers: 1, topics: {orders: {partitions: 1}, unused: {partitions: 2}}}
clients: {shop: {send: {topic: orders, count: 10, every: 10ms}}}
faults: [{at: 1s, do: {crash: broker-1}, for: ever}]
expect: {lost-acked: 0}
)");
    }
};

TEST_F(SweepCoverageReport, says_that_no_fault_was_tried_and_names_the_recipe) {
    const Output calm = run("sweep calm.yaml --seeds 1..3");
    EXPECT_EQ(calm.exit, 0) << calm.text;
    EXPECT_THAT(calm.text, HasSubstr("No fault was tried"));
    EXPECT_THAT(calm.text,
                HasSubstr("--faults one-broker,network,clients (docs/guides/search.md)"));
    EXPECT_THAT(run("sweep calm.yaml dup-lost-response --seeds 1").text,
                HasSubstr("No fault was tried in 1 of them"));
    EXPECT_THAT(run("sweep dup-lost-response --seeds 1").text, Not(HasSubstr("No fault")));
}

TEST_F(SweepCoverageReport, random_faults_find_the_loss_with_acks_1) {
    const std::string sweep =
        "sweep calm.yaml --seeds 1..20 --set 'faults=[{every: \"uniform(5s, 9s)\", to: 10s, "
        "for: 12s, do: {one.of: [{crash: any(broker)}, {isolate: any(broker)}]}}]'";
    const Output unsafe = run(sweep);
    EXPECT_EQ(unsafe.exit, 1) << unsafe.text;
    EXPECT_THAT(unsafe.text, HasSubstr("was acknowledged, and then lost."));
    const Output safe = run(sweep + " --set clients.shop.producer.acks=all");
    EXPECT_EQ(safe.exit, 0) << safe.text;
}

TEST_F(SweepCoverageReport, counts_guarantees_and_adds_them_up) {
    const std::string sweep = "sweep calm.yaml --set clients.shop.producer.acks=all -q --seeds ";
    ASSERT_EQ(run(sweep + "1..2 --out a.json").exit, 0);
    ASSERT_EQ(run(sweep + "3..5 --out b.json").exit, 0);
    EXPECT_THAT(run("merge a.json b.json --json | tr -d ' \n'").text,
                HasSubstr(R"("lost-acked":{"guaranteed":5,"not_judged":0})"));
    EXPECT_THAT(run("merge a.json b.json -v").text,
                ContainsRegex("guaranteed  not judged  check\n +5 +0  [^0-9]*lost-acked"));
    EXPECT_THAT(run("sweep calm.yaml --seeds 1..2 --json | tr -d ' \n'").text,
                HasSubstr(R"("lost-acked":{"guaranteed":0,"not_judged":0})"));
}

TEST_F(SweepCoverageReport, an_inconclusive_run_fails_the_sweep) {
    const Output text = run("sweep unreadable.yaml --seeds 1..2 --out a.json --junit a.xml");
    EXPECT_EQ(text.exit, 1) << text.text;
    EXPECT_THAT(text.text, HasSubstr("lost-acked not judged (2 runs)"));
    EXPECT_THAT(text.text, HasSubstr("orders/0"));
    EXPECT_THAT(text.text, HasSubstr("verdict: inconclusive"));
    EXPECT_THAT(read("a.xml"), HasSubstr(R"(<failure type="inconclusive" message="2 of 2 runs">)"));
    EXPECT_THAT(read("a.json"), HasSubstr(R"("inconclusive": 2)"));
    EXPECT_THAT(read("a.json"), HasSubstr(R"("not_judged": 2)"));
    const Output merged = run("merge a.json");
    EXPECT_EQ(merged.exit, 1);
    EXPECT_THAT(merged.text, HasSubstr("verdict: inconclusive"));
}

TEST_F(SweepCoverageReport, shrink_keeps_a_run_inconclusive) {
    const Output shrunk = run("shrink unreadable.yaml --out small.yaml");
    EXPECT_EQ(shrunk.exit, 0) << shrunk.text;
    EXPECT_THAT(shrunk.text, HasSubstr("still leaves lost-acked not judged"));
    EXPECT_THAT(read("small.yaml"), Not(HasSubstr("unused")));
    EXPECT_THAT(run("run small.yaml").text, HasSubstr("verdict: inconclusive"));
}

TEST_F(SweepCoverageReport, results_of_different_generators_are_not_merged) {
    ASSERT_EQ(run("sweep --random --seeds 1 -q --out a.json").exit, 0);
    ASSERT_EQ(run("sweep --random --seeds 2 -q --out b.json").exit, 0);
    EXPECT_EQ(run("merge a.json b.json").exit, 0);
    // The content that version 0.1.0 recorded for its generator.
    shell(R"(sed -i 's/"content": "[0-9a-f]*"/"content": "95b5cddf5c4a68f3"/' b.json)");
    const Output mixed = run("merge a.json b.json");
    EXPECT_EQ(mixed.exit, 2);
    EXPECT_THAT(mixed.text, HasSubstr("cannot merge random"));
    EXPECT_EQ(run("sweep --random --seeds 2..3 --out b.json").exit, 2);
}

}  // namespace
}  // namespace brokerscope::test
