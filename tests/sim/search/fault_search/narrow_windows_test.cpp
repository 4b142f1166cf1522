// Setups that are unsafe only for milliseconds, and what a search says about its limits.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class NarrowWindows : public CommandFolder {
protected:
    NarrowWindows() { shell("cp " + input_file("search") + "/*.yaml ."); }

    /// The first 16 seeds are skipped, because they try only the common faults.
    std::string failing(const std::string& scenario, int last_seed) const {
        const Output output =
            run("sweep " + scenario + " -v --seeds 17.." + std::to_string(last_seed));
        EXPECT_EQ(output.exit, 1) << output.text;
        return output.text;
    }
};

TEST_F(NarrowWindows, a_pause_and_a_crash_expose_an_offset_that_is_stored_early) {
    for (const char* scenario : {"librdkafka.yaml", "narrow-windows.yaml --variant fast-librdkafka",
                                 "narrow-windows.yaml --variant one-of-two-groups"})
        EXPECT_THAT(failing(scenario, 40),
                    ContainsRegex("lost-effect[^\n]*  [0-9]+ run.*, then client-crash at commit"));
}

TEST_F(NarrowWindows, a_held_end_of_a_transaction_tears_the_next_one) {
    EXPECT_THAT(failing("late-endtxn.yaml --save out", 20),
                HasSubstr("message-hold at end-in-flight until transaction-open"));
    EXPECT_THAT(run("run out/*torn-txn*.yaml").text, HasSubstr("verdict: not-as-expected"));
}

TEST_F(NarrowWindows, other_held_requests_are_released_where_they_do_harm) {
    for (const std::string variant : {"late-commit", "old-processor"})
        EXPECT_THAT(failing("narrow-windows.yaml --variant " + variant, 45),
                    HasSubstr("message-hold at"));
    EXPECT_THAT(failing("narrow-windows.yaml --variant late-marker", 80),
                HasSubstr("message-hold at marker-in-flight"));
}

TEST_F(NarrowWindows, a_crash_separates_a_row_from_its_record) {
    EXPECT_THAT(failing("dual-write.yaml", 20), HasSubstr("client-crash at row-written"));
    EXPECT_THAT(failing("narrow-windows.yaml --variant queue-first", 30),
                HasSubstr("ghost-effect found"));
}

TEST_F(NarrowWindows, a_second_instance_races_an_inbox_that_is_checked_first) {
    EXPECT_THAT(failing("narrow-windows.yaml --variant check-first", 100),
                HasSubstr("dup-effect found"));
}

TEST_F(NarrowWindows, a_record_that_its_producer_dropped_is_a_finding_of_its_own) {
    EXPECT_THAT(failing("librdkafka.yaml", 20),
                ContainsRegex("lost-unheard  1 run.* dropped .*buffered-not-sent"));
}

TEST_F(NarrowWindows, a_processor_that_exits_is_restarted) {
    EXPECT_EQ(run("sweep safe-processor.yaml --seeds 57..57").exit, 0);
    run("sweep safe-processor.yaml --faults network --print 34 > exits.yaml");
    EXPECT_EQ(run("run exits.yaml").exit, 0);
    const Output alone = shell("grep -v restart.after exits.yaml | brokerscope run -");
    EXPECT_THAT(alone.text, HasSubstr("verdict: inconclusive"));
}

/// This storm's cuts follow each other for longer than delivery.timeout.ms, unless it pauses.
TEST_F(NarrowWindows, a_storm_lets_some_record_through) {
    const Output search = run("sweep " + source_path("docs/examples/safe-shop.yaml") +
                              " --faults network --seeds 2398..2398");
    EXPECT_EQ(search.exit, 0) << search.text;
}

TEST_F(NarrowWindows, a_supervisor_gives_up_after_five_restarts) {
    const Output stops =
        run("trace narrow-windows.yaml --set 'clients.billing.\"restart.after\"=1s' "
            "--set 'clients.billing.consumer.\"auto.offset.reset\"=none' 2>&1 | grep -c "
            "application.stopped");
    EXPECT_EQ(stops.text, "6\n");
}

TEST_F(NarrowWindows, a_pass_counts_the_losses_that_kafka_allows) {
    const Output passed = run("sweep hides-losses.yaml --seeds 1..20 -v --out all.json");
    EXPECT_EQ(passed.exit, 0);
    EXPECT_THAT(run("merge all.json").text, HasSubstr("Allowed in 8 runs: acknowledged records"));
    for (const std::string& text : {passed.text, run("merge all.json -v").text}) {
        EXPECT_THAT(text, HasSubstr("allowed: lost-acked in 8 of 20 runs"));
        EXPECT_THAT(text, ContainsRegex("Kinds of step hit: produce, .*; not hit: .*transaction"));
        EXPECT_THAT(text, Not(HasSubstr("in no run")));
    }
}

TEST_F(NarrowWindows, the_last_line_names_an_expected_check_that_was_never_guaranteed) {
    const std::string sweep =
        "sweep hides-losses.yaml --faults none --seeds 1..2 --set expect.lost-acked=0";
    EXPECT_EQ(run(sweep).lines.back(),
              "verdict: as-expected; lost-acked was guaranteed in no run: acks=1");
    EXPECT_THAT(run(sweep + " --lang zh").lines.back(), HasSubstr("都没有保证"));
}

}  // namespace
}  // namespace brokerscope::test
