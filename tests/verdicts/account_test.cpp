// Every record ends in one class, and a named guarantee passes only if the user got it.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

#include <fstream>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

class RecordAccount : public testing::Test {
protected:
    static JudgedRun file(const std::string& name, const std::string& options = "") {
        return {source_path("tests/verdicts/account/") + name + ".yaml", options};
    }

    /// `rest` starts with the clients. `billing` charges the orders.
    JudgedRun shop(const std::string& rest, const std::string& options = "") {
        const std::string path = folder_.path() + "/case.yaml";
        std::ofstream(path) << R"(
scenario: case
title: A case
cluster: {config: {min.insync.replicas: 2, default.replication.factor: 3}, topics: {orders: {}, invoices: {}}}
expect: {guarantee: at-least-once}
clients:
  billing: {consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: after}}
)" << rest;
        return {path, options};
    }

    /// The verdict, and each entry's classes that are not empty, in alphabetical order.
    static std::string summary(const JudgedRun& run) {
        std::string text = run.json.at("verdict");
        for (const nlohmann::json& entry : run.json.at("account")) {
            text += "; " + entry.value("topic", "");
            if (!entry.at("reader").is_null()) text += ">" + entry.value("reader", "");
            int sum = 0;
            for (const auto& [name, count] : entry.at("records").items()) {
                if (count > 0) text += " " + name + "=" + count.dump();
                sum += count.get<int>();
            }
            EXPECT_EQ(entry.at("total"), sum);
        }
        return text;
    }

private:
    TemporaryFolder folder_;
};

TEST_F(RecordAccount, failed_accepts_a_handled_failure_but_not_an_ignored_one) {
    EXPECT_EQ(summary(file("alo-ignored-failures", "--set 'expect.failed=<= 90'")),
              "not-as-expected; orders>billing dropped=90 once=10");
    EXPECT_EQ(summary(file("alo-ignored-failures",
                           R"(--set 'clients.shop."on.failure"=alarm' --set expect.failed=90)")),
              "as-expected; orders>billing failed=90 once=10");
}

TEST_F(RecordAccount, a_run_that_delivers_nothing_never_passes) {
    EXPECT_EQ(summary(file("alo-nothing-acked")), "not-as-expected; orders>billing dropped=20");
    EXPECT_EQ(summary(file("alo-nothing-acked", R"(--set 'clients.shop."on.failure"=alarm')")),
              "not-as-expected; orders>billing failed=20");
    EXPECT_EQ(summary(file("alo-nothing-acked", "--set expect.guarantee=at-most-once")),
              "inconclusive; orders>billing dropped=20");
    EXPECT_EQ(summary(shop("")), "inconclusive");
}

TEST_F(RecordAccount, the_report_starts_with_records_that_compaction_removed_unread) {
    const JudgedRun run = file("alo-compacted-events");
    EXPECT_EQ(summary(run), "not-as-expected; orders>billing once=18 removed=82");
    EXPECT_EQ(run.exit, 1);
    EXPECT_THAT(run.text(), HasSubstr("\n\n100 orders: 18 charged once, 82 removed by compaction "
                                      "before billing read them\n"));
}

TEST_F(RecordAccount, without_a_consumer_the_log_is_judged) {
    const JudgedRun run = file("eos-producer-only");
    EXPECT_EQ(summary(run), "not-as-expected; orders once=8 repeated=2");
    EXPECT_THAT(run.details(), HasSubstr("allowed  dup-log"));
    EXPECT_EQ(summary(file("order-no-consumer")), "not-as-expected; orders once=30");
    EXPECT_EQ(file("order-no-consumer", "--set 'clients.shop.producer={}'").exit, 0);
}

TEST_F(RecordAccount, order_includes_the_last_effect) {
    const JudgedRun run = file("order-late-duplicate");
    EXPECT_EQ(summary(run), "not-as-expected; orders>billing once=4 repeated=1");
    EXPECT_EQ(run.json["account"][0]["stale_keys"], 1);
    EXPECT_EQ(run.check("order-key")["found"], 1);
    EXPECT_EQ(run.check("order-key")["promised"], false);
    EXPECT_EQ(file("order-late-duplicate",
                   "--set expect.guarantee=total-order --set clients.shop.send.key=null")
                  .exit,
              1);
    EXPECT_EQ(
        file("order-late-duplicate", R"(--set 'clients.shop.producer."enable.idempotence"=true')")
            .exit,
        0);
}

TEST_F(RecordAccount, a_redelivery_violates_key_order_even_if_it_reaches_the_end) {
    const JudgedRun run =
        shop(R"(
  shop: {send: {topic: orders, count: 5, key: k}}
faults: [{when: {record.effect: {}, nth: 3}, do: {crash: billing}, for: 1s}])",
             "--set expect.guarantee=key-order --set clients.billing.process.takes=5ms");
    EXPECT_EQ(summary(run), "not-as-expected; orders>billing once=2 repeated=3");
    EXPECT_EQ(run.check("order-key")["found"], 2);
}

TEST_F(RecordAccount, records_that_were_never_sent_leave_a_guarantee_open) {
    EXPECT_EQ(summary(shop(R"(
  shop: {send: {topic: orders, count: 10, every: 1s}}
faults: [{at: 3500ms, do: {crash: shop}, for: ever}])")),
              "inconclusive; orders>billing once=4 waiting=6");
    EXPECT_EQ(summary(shop(R"(
  shop: {send: {topic: orders}}
faults:
  - {at: 1s, do: {send: {client: shop, topic: orders, count: 10, every: 1s}}}
  - {at: 3500ms, do: {crash: shop}, for: ever})")),
              "inconclusive; orders>billing once=4 waiting=7");
}

TEST_F(RecordAccount, a_crash_drops_the_buffer_unless_the_application_resends) {
    const std::string crash = R"(
  shop: {producer: {linger.ms: 500}, send: {topic: orders, count: 5, every: 1s}}
faults: [{at: 2100ms, do: {crash: shop}, for: 100ms}])";
    EXPECT_EQ(summary(shop(crash)), "not-as-expected; orders>billing dropped=1 once=4");
    const JudgedRun resent = shop(crash, R"(--set 'clients.shop."on.restart"=resend')");
    EXPECT_EQ(summary(resent), "as-expected; orders>billing once=5");
    EXPECT_EQ(resent.json["guarantees"][0]["configured"], true);
    const JudgedRun accepted = shop(crash, "--set expect.lost-unheard=1");
    EXPECT_EQ(accepted.exit, 0);
    EXPECT_THAT(accepted.text(), HasSubstr("except for what the scenario expects of lost-unheard"));
}

TEST_F(RecordAccount, each_topic_and_group_has_its_own_entry) {
    EXPECT_EQ(summary(shop(R"(
  shop: {send: {topic: orders, count: 5}}
  late: {start: 5s, consumer: {group.id: late}, subscribe: [orders], process: {effect: ship}}
  clerk: {consumer: {group.id: clerk, auto.offset.reset: earliest}, producer: {transactional.id: c}, subscribe: [orders], process: {emit: invoices, commit: in-transaction, abort: [1]}})")),
              "not-as-expected; orders>billing once=5; orders>late skipped=5; orders>clerk once=5; "
              "invoices once=5");
}

TEST_F(RecordAccount, a_rejected_send_and_an_abort_count_in_their_own_topics) {
    EXPECT_EQ(summary(shop(R"(
  shop: {producer: {max.request.size: 1000}, send: [{topic: orders, count: 5}, {topic: invoices, count: 2, size: 5KB}]}
  bank: {producer: {transactional.id: b}, send: {topic: invoices, count: 6, transaction: {records: 3, abort: [2]}}})")),
              "not-as-expected; orders>billing once=5; invoices aborted=3 failed=2 once=3");
}

TEST_F(RecordAccount, a_member_that_never_polls_again_owns_nothing) {
    const JudgedRun run = file("poison-forever");
    EXPECT_EQ(run.check("unseen")["found"], 20);
    EXPECT_EQ(summary(run), "not-as-expected; orders>billing once=2 waiting=18");
}

TEST_F(RecordAccount, a_stall_has_one_reason_with_or_without_an_unrelated_fact) {
    for (const JudgedRun& run :
         {file("overrun-excuses-stall"),
          file("overrun-excuses-stall", "--set clients.billing.process.fails=null"),
          file("static-scale-down"),
          file("static-scale-down", "--set clients.billing.profile=sarama")}) {
        EXPECT_EQ(run.exit, 0);
        EXPECT_GT(run.check("unseen")["found"], 0);
        EXPECT_THAT(run.check("unseen").value("reason", ""),
                    HasSubstr("static member that is gone"));
    }
}

TEST_F(RecordAccount, a_cluster_that_kafka_would_not_repair_is_no_defect) {
    const JudgedRun throttled = file("leftover-throttle");
    EXPECT_EQ(throttled.exit, 0);
    EXPECT_THAT(throttled.invariant("Q-conv").value("reason", ""), HasSubstr("throttle"));
    const JudgedRun wiped = file("controller-and-brokers-wiped");
    EXPECT_EQ(wiped.exit, 0);
    EXPECT_EQ(wiped.invariant("Q-conv")["status"], "not-judged");
}

TEST_F(RecordAccount, a_group_without_its_internal_topic_waits_for_that_reason) {
    const JudgedRun run = shop("  shop: {send: {topic: orders}}",
                               R"(--set 'cluster.config."offsets.topic.replication.factor"=4')");
    EXPECT_EQ(summary(run), "inconclusive; orders>billing waiting=1");
    EXPECT_THAT(run.check("unseen").value("reason", ""), HasSubstr("internal topic"));
}

TEST_F(RecordAccount, explain_and_shrink_see_a_violation_that_no_check_counts) {
    const std::string path =
        " '" + source_path("tests/verdicts/account/order-no-consumer.yaml") + "'";
    EXPECT_THAT(run_brokerscope("explain" + path).text, HasSubstr("in several partitions"));
    const Output shrunk = run_brokerscope("shrink" + path);
    EXPECT_EQ(shrunk.exit, 0);
    EXPECT_THAT(shrunk.text, HasSubstr("Minimal scenario for key-order"));
}

TEST_F(RecordAccount, a_time_is_printed_with_its_unit) {
    const JudgedRun run = shop("  shop: {send: {topic: orders}}",
                               R"(--set 'expect={metrics: {consume.latency.max: "<= 1ms"}}')");
    EXPECT_THAT(run.details(), testing::ContainsRegex("consume.latency.max +[0-9.]+ s "));
}

}  // namespace
}  // namespace brokerscope::test
