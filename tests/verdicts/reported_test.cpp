// Scenarios that once passed despite a loss, failed without cause, or were counted wrongly.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

namespace brokerscope::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

JudgedRun reported(const std::string& name, const std::string& options = "") {
    return JudgedRun(source_path("tests/verdicts/reported/") + name + ".yaml", options);
}

TEST(ReportedVerdicts, a_loss_is_counted_after_the_log_start_offset_has_moved) {
    const JudgedRun run = reported("blind-after-log-start-moves");
    EXPECT_EQ(run.check("lost-acked")["found"], 3);
    EXPECT_EQ(run.exit, 0);
    EXPECT_FALSE(run.json.contains("unreadable_partitions"));
}

TEST(ReportedVerdicts, what_a_former_leader_writes_can_tear_a_transaction) {
    const JudgedRun run = reported("written-after-an-unclean-election");
    EXPECT_EQ(run.check("torn-txn")["found"], 1);
    EXPECT_EQ(run.exit, 0);
}

TEST(ReportedVerdicts, a_duplicate_at_the_same_offset_of_two_partitions_fails) {
    const JudgedRun run = reported("miscount-copies-in-two-partitions");
    EXPECT_EQ(run.check("dup-log")["found"], 1);
    EXPECT_EQ(run.exit, 1);
}

TEST(ReportedVerdicts, records_on_no_disk_are_lost_even_if_no_broker_is_up) {
    const JudgedRun one = reported("pass-with-no-copy-left");
    EXPECT_EQ(one.check("lost-acked")["found"], 10);
    EXPECT_EQ(one.json["verdict"], "not-as-expected");
    EXPECT_EQ(one.exit, 1);
    EXPECT_THAT(one.text(), HasSubstr("Not readable at the end of the run: orders/0."));

    const JudgedRun three = reported("side-every-copy-gone");
    EXPECT_EQ(three.check("lost-acked")["found"], 42);
    EXPECT_EQ(three.exit, 1);
    EXPECT_THAT(three.text(), HasSubstr("events/0"));
}

TEST(ReportedVerdicts, nothing_unrelated_excuses_an_acknowledged_record_that_was_never_written) {
    for (const char* name :
         {"loss-is-seen", "blind-other-topic", "blind-min-isr-1", "blind-bit-elsewhere"}) {
        const JudgedRun run = reported(name);
        EXPECT_EQ(run.exit, 1) << name;
        EXPECT_EQ(run.check("lost-acked")["holds"], false) << name;
        EXPECT_EQ(run.check("lost-acked")["status"], "violated") << name;
    }
}

TEST(ReportedVerdicts, a_flipped_bit_exempts_only_its_own_replica_from_the_invariants) {
    const JudgedRun run = reported("invariants-off-by-a-bit");
    EXPECT_EQ(run.exit, 3);
    for (const char* name : {"I-truehw", "I-leader", "I-strong"})
        EXPECT_EQ(run.invariant(name)["status"], "violated") << name;

    const JudgedRun bit = reported("blind-bit-elsewhere");
    EXPECT_EQ(bit.invariant("I-log")["status"], "not-judged");
    EXPECT_THAT(bit.invariant("I-log").value("reason", ""),
                AllOf(HasSubstr("clicks/0"), HasSubstr("broker-3")));
    EXPECT_THAT(bit.text(), Not(HasSubstr("11 of 11")));
}

TEST(ReportedVerdicts, a_fault_that_was_healed_voids_nothing) {
    const JudgedRun run = reported("blind-healed-fault");
    EXPECT_EQ(run.exit, 0);
    for (const char* name : {"unseen", "lost-unheard", "dup-effect"})
        EXPECT_EQ(run.check(name)["promised"], true) << name;
    EXPECT_EQ(run.invariant("Q-conv")["status"], "held");
}

TEST(ReportedVerdicts, one_broker_failure_at_a_time_leaves_lost_acked_enforced) {
    const JudgedRun run = reported("one-broker-at-a-time", "--set 'expect={}'");
    EXPECT_EQ(run.check("lost-acked")["promised"], true);
    EXPECT_EQ(run.exit, 0);
}

TEST(ReportedVerdicts, a_group_that_was_lost_with_the_power_violates_no_invariant) {
    EXPECT_EQ(reported("false-alarm-group-after-power-loss").exit, 0);
}

TEST(ReportedVerdicts, a_retry_after_the_producer_expired_may_be_a_duplicate) {
    const JudgedRun run = reported("false-alarm-producer-expired");
    EXPECT_EQ(run.check("dup-log")["found"], 1);
    EXPECT_EQ(run.check("dup-log")["promised"], false);
    EXPECT_THAT(run.check("dup-log").value("reason", ""), HasSubstr("producer.id.expiration.ms"));
    EXPECT_EQ(run.exit, 0);
}

TEST(ReportedVerdicts, an_allowed_loss_names_the_failures_that_allow_it) {
    const JudgedRun run = reported("loss-excuses-itself");
    EXPECT_EQ(run.check("lost-acked")["found"], 10);
    EXPECT_THAT(
        run.check("lost-acked").value("reason", ""),
        AllOf(HasSubstr("broker-2 and broker-3 crashed"), HasSubstr("broker-1 lost power")));
    EXPECT_EQ(run.invariant("I-truehw")["status"], "not-judged");
    EXPECT_EQ(run.exit, 0);
}

TEST(ReportedVerdicts, a_lost_record_counts_once_however_many_duplicates_it_has) {
    const JudgedRun run = reported("miscount-lost-twice");
    EXPECT_EQ(run.check("lost-effect")["found"], 1);
    EXPECT_EQ(run.check("lost-delivery")["found"], 1);
}

TEST(ReportedVerdicts, a_consumer_that_stops_on_its_own_misconfiguration_is_no_defect) {
    const JudgedRun run = reported("assignor-changed-in-a-rollout");
    EXPECT_EQ(run.json["verdict"], "as-expected");
    EXPECT_THAT(run.text(), HasSubstr("stopped with INCONSISTENT_GROUP_PROTOCOL"));
    EXPECT_EQ(run.check("unseen")["status"], "not-judged");
}

TEST(ReportedVerdicts, an_expectation_that_the_configuration_does_not_guarantee_says_so) {
    const JudgedRun run = reported("side-guarantee-with-acks-1");
    EXPECT_THAT(run.text(), HasSubstr("held in this run; not guaranteed, because acks=1"));
    EXPECT_EQ(run.check("lost-acked")["status"], "held");
    EXPECT_EQ(run.exit, 0);
}

TEST(ReportedVerdicts, key_order_is_not_guaranteed_across_libraries_that_hash_differently) {
    const JudgedRun run = reported("side-two-libraries-promise");
    EXPECT_GE(run.check("order-key")["found"], 1);
    EXPECT_EQ(run.check("order-key")["promised"], false);
    EXPECT_EQ(run.exit, 0);
}

TEST(ReportedVerdicts, aborted_records_are_processed_only_without_read_committed) {
    const JudgedRun run = reported("aborted-records-are-read");
    EXPECT_EQ(run.exit, 0);
    EXPECT_GT(run.check("aborted-read")["found"], 0);
    const JudgedRun safe = reported("aborted-records-are-read", "--variant read-committed");
    EXPECT_EQ(safe.exit, 0);
    EXPECT_EQ(safe.check("aborted-read")["found"], 0);
}

TEST(ReportedVerdicts, a_killed_processor_writes_twice_only_without_transactions) {
    EXPECT_EQ(reported("streams-killed-writes-twice").exit, 0);
    const JudgedRun safe = reported("streams-killed-writes-twice", "--variant exactly-once");
    EXPECT_EQ(safe.exit, 0);
    EXPECT_EQ(safe.check("eos-loop")["status"], "held");
}

}  // namespace
}  // namespace brokerscope::test
