// Public failure reports, and the scenario keys that they need.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

#include <algorithm>

namespace brokerscope::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

std::string report_path(const std::string& name) {
    return source_path("tests/verdicts/reported/") + name + ".yaml";
}

Output on_report(const std::string& command, const std::string& name, const std::string& options) {
    return run_brokerscope(command + " '" + report_path(name) + "' " + options);
}

/// The "Why" section of an explanation, on one line.
std::string why_of(const std::string& name, const std::string& options = "") {
    std::string text = on_report("explain --full", name, options).text;
    text.erase(0, text.find("\nWhy\n") + 1);
    text.erase(std::min(text.find("\n\n"), text.size()));
    std::ranges::replace(text, '\n', ' ');
    const auto are_spaces = [](char a, char b) { return a == ' ' && b == ' '; };
    text.erase(std::ranges::unique(text, are_spaces).begin(), text.end());
    return text;
}

TEST(Quorum, of_two_elects_no_leader_while_one_is_down) {
    const JudgedRun run(report_path("quorum-of-two"), "");
    EXPECT_EQ(run.json["verdict"], "as-expected");
    EXPECT_GE(run.json["counts"]["alarms"], 1);
    EXPECT_THAT(why_of("quorum-of-two"), HasSubstr("majority"));
}

TEST(Reassignment, slows_the_acks_of_another_partition_unless_it_is_throttled) {
    EXPECT_EQ(on_report("run", "move-slows-acks", "--all-variants").exit, 0);
    EXPECT_THAT(on_report("explain", "move-slows-acks", "--check produce.latency.p95").text,
                AllOf(HasSubstr("big/0"), HasSubstr("throttle")));
}

TEST(LatestOffset, of_a_new_leader_rewinds_a_group_only_without_kip_207) {
    const std::string name = "rewind-after-leader-change";
    EXPECT_EQ(on_report("run", name, "").exit, 0);
    EXPECT_THAT(on_report("explain", name, "").text, HasSubstr("KIP-207"));
    EXPECT_EQ(
        on_report("run", name, "--set cluster.without=[] --set 'expect={dup-effect: 0}'").exit, 0);
}

TEST(RecordTimestamp, in_seconds_makes_retention_delete_new_records) {
    EXPECT_EQ(on_report("run", "timestamp-in-seconds", "--all-variants").exit, 0);
    EXPECT_THAT(why_of("timestamp-in-seconds", "--record sensor/1"),
                AllOf(HasSubstr("retention.ms"), HasSubstr("timestamp")));
}

TEST(RecordTimestamp, can_be_relative_to_the_clock) {
    const auto counts = [](const std::string& timestamp) {
        return JudgedRun(report_path("timestamp-in-seconds"),
                         "--set 'clients.sensor.send.timestamp=" + timestamp + "'")
            .json["counts"];
    };
    EXPECT_EQ(counts("now - 8d")["processed"], 0);
    EXPECT_EQ(counts("now - 6d")["processed"], 20);
    EXPECT_EQ(counts("now + 2h")["failed"], 20) << "message.timestamp.after.max.ms is one hour";
    EXPECT_EQ(counts("1767225600000000000")["failed"], 20) << "nanoseconds";
}

TEST(DiskSize, fills_up_before_retention_deletes_anything) {
    EXPECT_EQ(on_report("run", "retention-as-large-as-disk", "--all-variants").exit, 0);
    EXPECT_THAT(why_of("retention-as-large-as-disk"), HasSubstr("was full"));
    const JudgedRun run(report_path("retention-as-large-as-disk"), "");
    EXPECT_EQ(run.check("lost-acked")["status"], "not-judged");
    EXPECT_THAT(run.invariant("Q-conv").value("reason", ""), HasSubstr("a disk filled up"));
}

TEST(DiskSize, still_applies_after_a_disk_full_fault) {
    const JudgedRun run(report_path("retention-as-large-as-disk"),
                        "--set 'faults=[{at: 1s, do: {disk.full: brokers}, for: 1s}]'");
    EXPECT_EQ(run.exit, 0);
    EXPECT_GT(run.json["counts"]["acked"], 100);
    EXPECT_LT(run.json["counts"]["acked"], 600);
}

TEST(RejectedCommit, stops_the_application) {
    const std::string name = "commit-during-cooperative-rebalance";
    EXPECT_EQ(JudgedRun(report_path(name), "").json["verdict"], "as-expected");
    EXPECT_THAT(on_report("trace", name, "--kind application.stopped").text,
                AllOf(HasSubstr("worker"), HasSubstr("REBALANCE_IN_PROGRESS")));
}

TEST(RejectedCommit, is_retried_without_new_records) {
    const auto commits = [](const std::string& policy) {
        return on_report("trace", "commit-during-cooperative-rebalance",
                         "--kind offsets.committed --set clients.feeder.send.count=1 --set "
                         "'faults=[{when: {message.delivered: {api: OffsetCommit, kind: request}}, "
                         "do: {answer: REBALANCE_IN_PROGRESS}}]' --set "
                         "'clients.worker.process.commit={on.refusal: " +
                             policy + "}'")
            .text.contains("workers");
    };
    EXPECT_FALSE(commits("ignore"));
    EXPECT_TRUE(commits("retry"));
}

TEST(Emit, a_record_that_is_emitted_again_is_a_duplicate) {
    const std::string name = "streams-killed-writes-twice";
    const JudgedRun run(report_path(name), "--set 'expect={dup-effect: {apply: 40}, dup-log: 40}'");
    EXPECT_EQ(run.exit, 0);
    EXPECT_EQ(run.check("dup-log")["promised"], false);
    EXPECT_THAT(why_of(name), HasSubstr("a second result"));
    EXPECT_EQ(on_report("run", name,
                        "--set faults=[] --set 'expect={dup-effect: 0, dup-log: 0, "
                        "processed: 100}'")
                  .exit,
              0);
    EXPECT_EQ(on_report("run", name,
                        "--set 'clients.stream.process.commit={every: record}' --set "
                        "'expect={dup-log: \"<= 1\", guarantee: at-least-once}'")
                  .exit,
              0);
}

TEST(Emit, output_is_lost_only_if_its_input_was_committed_first) {
    const auto lost = [](const std::string& commit) {
        const JudgedRun run(report_path("streams-killed-writes-twice"),
                            "--set 'faults=[{when: {record.derived: {}, nth: 30}, do: {crash: "
                            "stream}, for: 1s}]' --set clients.stream.process.effect=charge --set "
                            "'expect={guarantee: at-least-once}' --set "
                            "clients.stream.process.commit=" +
                                commit);
        return run.check("lost-effect")["found"];
    };
    EXPECT_EQ(lost("after"), 0);
    EXPECT_EQ(lost("auto"), 0);
    EXPECT_EQ(lost("before"), 1);
}

TEST(Emit, a_failed_send_stops_the_processor_before_it_commits) {
    const JudgedRun run(report_path("streams-killed-writes-twice"),
                        "--set faults=[] --set 'expect={lost-effect: 0}' --set "
                        "'clients.stream.producer={max.request.size: 10}'");
    EXPECT_THAT(run.text(), HasSubstr("stopped with MESSAGE_TOO_LARGE"));
    EXPECT_EQ(run.check("lost-effect")["found"], 0);
    EXPECT_EQ(run.json["counts"]["processed"], 0);
}

TEST(Emit, a_pipeline_under_faults_raises_no_false_alarm) {
    for (const char* variant : {"", "--variant each-record", "--variant stop", "--variant before",
                                "--variant pool", "--variant librdkafka", "--variant weak-acks",
                                "--variant no-group", "--variant small-disks"}) {
        const Output swept =
            on_report("sweep", "pipeline-under-faults", std::string(variant) + " --seeds 1..4");
        EXPECT_EQ(swept.exit, 0) << variant << swept.text;
    }
}

TEST(OffsetStore, after_processing_makes_auto_commit_safe_in_librdkafka) {
    const JudgedRun run(source_path("scenarios/clients/client-autostore.yaml"),
                        R"(--set 'clients.billing.consumer."enable.auto.offset.store"=false' )"
                        "--set 'expect={lost-effect: 0, reaches: [offsets.committed]}'");
    EXPECT_EQ(run.exit, 0);
    EXPECT_EQ(run.check("lost-effect")["promised"], true);
}

}  // namespace
}  // namespace brokerscope::test
