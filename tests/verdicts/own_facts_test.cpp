// A violation is allowed only by its own producer, group and partition, and what cannot be judged
// does not pass. Most tests run one scenario twice: with the excuse where it applies, and
// elsewhere.

#include "tests/support/paths.h"
#include "tests/verdicts/judged_run.h"

#include <gmock/gmock.h>

#include <fstream>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

class OwnFacts : public testing::Test {
protected:
    JudgedRun run(const std::string& body, const std::string& options = "") {
        const std::string path = folder_.path() + "/" + std::to_string(++files_) + ".yaml";
        std::ofstream(path) << "scenario: case\ntitle: A case\n" << body;
        return {path, options};
    }

private:
    TemporaryFolder folder_;
    int files_ = 0;
};

/// The producer takes DUPLICATE_SEQUENCE_NUMBER for an acknowledgment, so the last record is lost.
std::string false_acknowledgment(const std::string& more_faults) {
    return R"(
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {replicas: [[1, 2, 3]]}, clicks: {replicas: [[2, 3]], config: {min.insync.replicas: 1}}}
clients:
  shop: {producer: {linger.ms: 0}, send: {topic: orders, count: 5, every: 100ms, start: 1s}}
  web: {producer: {acks: 1, linger.ms: 0}, send: {topic: clicks, count: 3, every: 10ms, start: 3s}}
expect: {}
faults:
  - {when: {message.sent: {api: Produce, kind: request, from: shop}, nth: 5}, do: {answer: DUPLICATE_SEQUENCE_NUMBER}}
)" + more_faults;
}

TEST_F(OwnFacts, an_allowed_loss_of_another_producer_does_not_hide_a_forbidden_one) {
    const JudgedRun result = run(false_acknowledgment(R"(
  - {at: 2900ms, do: {cut: [broker-2, broker-3]}, for: 30s}
  - {at: 3100ms, do: {crash: broker-2}, for: 30s}
)"));
    const nlohmann::json lost = result.check("lost-acked");
    EXPECT_EQ(lost["found"], 4);
    EXPECT_EQ(lost["witnesses"][0]["record"], "shop/5");
    EXPECT_EQ(lost["violations"][0]["count"], 3);
    EXPECT_EQ(lost["violations"][0]["reason"], "acks=1 (web)");
    EXPECT_EQ(lost["violations"][1]["allowed"], false);
    EXPECT_EQ(result.exit, 1);
}

TEST_F(OwnFacts, failures_of_its_own_partition_do_not_excuse_a_record_that_was_never_written) {
    for (const char* faults :
         {"  - {at: 60s, do: {power-loss: {node: brokers, keep: none}}, for: 1s}\n",
          "  - {at: 5s, do: {disk.corrupt: {node: broker-1, partition: orders/0, offset: 0}}}\n"}) {
        const JudgedRun result = run(false_acknowledgment(faults));
        EXPECT_EQ(result.check("lost-acked")["witnesses"][0]["record"], "shop/5") << faults;
        EXPECT_EQ(result.exit, 1) << faults;
    }
}

TEST_F(OwnFacts, an_expectation_for_one_scope_does_not_cover_the_others) {
    const JudgedRun result =
        run(false_acknowledgment(""), "--set 'expect={lost-acked: {clicks: 0}}'");
    EXPECT_EQ(result.check("lost-acked")["scope"], "orders/0");
    EXPECT_EQ(result.exit, 1);
}

constexpr const char* only_replica_down = R"(
cluster: {brokers: 3, topics: {orders: {replicas: [[1]]}}}
clients:
  shop: {send: {topic: orders, count: 10, every: 10ms}}
faults:
  - {at: 2s, do: {crash: broker-1}, for: ever}
expect: {lost-acked: 0}
)";

TEST_F(OwnFacts, records_that_are_only_on_an_unreachable_disk_make_the_run_inconclusive) {
    const JudgedRun result = run(only_replica_down);
    EXPECT_EQ(result.json["verdict"], "inconclusive");
    EXPECT_EQ(result.exit, 1);
    EXPECT_EQ(result.check("lost-acked")["found"], 0);
    EXPECT_EQ(result.check("lost-acked")["status"], "not-judged");
    EXPECT_THAT(result.check("lost-acked").value("reason", ""), HasSubstr("orders/0"));
    EXPECT_EQ(result.invariant("Q-conv")["status"], "not-judged");
    EXPECT_THAT(result.details(), HasSubstr("10 of 11 invariants"));
}

TEST_F(OwnFacts, a_check_that_nobody_asked_for_is_reported_as_not_judged_and_does_not_fail) {
    const JudgedRun result = run(only_replica_down, "--set 'expect={guarantee: none}'");
    EXPECT_EQ(result.exit, 0);
    EXPECT_THAT(result.details(), testing::ContainsRegex("lost-acked.*: not judged, because"));
}

TEST_F(OwnFacts, a_run_does_not_wait_for_a_wiped_broker_to_delete_a_log) {
    const JudgedRun result = run(R"(
cluster: {brokers: 3, topics: {orders: {replicas: [[3, 1, 2]]}}}
clients:
  shop: {send: {topic: orders, count: 5}}
faults:
  - {at: 4s, do: {crash: broker-3}, for: 30s}
  - {at: 5s, do: {wipe: broker-3}}
  - {at: 17s, do: {delete-topic: orders}}
expect: {}
)");
    EXPECT_EQ(result.invariant("Q-conv")["status"], "held");
    EXPECT_LT(result.json["virtual_time_ns"], 60'000'000'000);
}

TEST_F(OwnFacts, a_metadata_idle_interval_of_zero_turns_no_op_records_off) {
    const std::string scenario = R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, start: 2s}}
expect: {}
)";
    const JudgedRun off =
        run(scenario, "--set 'cluster.config={metadata.max.idle.interval.ms: 0}'");
    EXPECT_EQ(off.exit, 0);
    EXPECT_LT(off.json["events"], run(scenario).json["events"]);
}

TEST_F(OwnFacts, a_healthy_run_leaves_nothing_unjudged) {
    for (const char* scenario : {"group-basics", "compaction-tombstone", "retention-replay"})
        for (const char* list : {"checks", "invariants"}) {
            const JudgedRun result(scenario, "");
            for (const nlohmann::json& row : result.json.at(list))
                EXPECT_NE(row.at("status"), "not-judged") << scenario << ": " << row;
        }
}

TEST_F(OwnFacts, at_least_once_is_inconclusive_if_the_run_ends_before_the_consumer_does) {
    const std::string scenario = R"(
duration: 5s
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 20}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 1}
    subscribe: orders
    process: {takes: 1s, effect: charge, commit: after}
expect: {guarantee: at-least-once}
)";
    EXPECT_EQ(run(scenario).json["verdict"], "as-expected");
    const JudgedRun cut_short = run(scenario, "--set settle=none");
    EXPECT_EQ(cut_short.json["verdict"], "inconclusive");
    EXPECT_EQ(cut_short.check("lost-effect")["status"], "not-judged");
}

TEST_F(OwnFacts, a_configuration_that_tolerates_no_failure_is_enforced_but_not_guaranteed) {
    const JudgedRun result = run(R"(
cluster: {brokers: 3, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {send: {topic: orders, count: 3}}
expect: {lost-acked: 0}
)");
    EXPECT_EQ(result.check("lost-acked")["promised"], true);
    EXPECT_EQ(result.check("lost-acked")["configured"], false);
    EXPECT_THAT(result.details(),
                HasSubstr("held in this run; not guaranteed, because min.insync.replicas is 1"));
}

TEST_F(OwnFacts, a_lost_side_effect_still_counts_after_retention_has_removed_its_record) {
    const JudgedRun result = run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 5}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1s, effect: charge, commit: before}
faults:
  - {when: {record.effect: {node: billing}, nth: 2}, do: {crash: billing}, for: 1s}
  - {at: 100s, do: {delete-records: {partition: orders/0, before: 5}}}
expect: {}
)");
    EXPECT_EQ(result.check("lost-effect")["found"], 3);
    EXPECT_THAT(result.check("lost-effect").value("reason", ""), HasSubstr("before processing"));
}

constexpr const char* crash_with_inbox = R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 5}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 100ms, effect: charge, commit: after, sink: {sqlite: payments, inbox: insert-first}}
faults:
  - {when: {record.processed: {node: billing}, nth: 2}, do: {crash: billing}, for: 1s}
expect: {}
)";

TEST_F(OwnFacts, an_inbox_guarantees_one_side_effect_until_its_entries_expire) {
    const JudgedRun kept = run(crash_with_inbox);
    EXPECT_GT(kept.check("dup-delivery")["found"], 0);
    EXPECT_EQ(kept.check("dup-effect")["found"], 0);
    EXPECT_EQ(kept.check("dup-effect")["promised"], true);

    const JudgedRun expired = run(crash_with_inbox, "--set clients.billing.process.sink.ttl=5s");
    EXPECT_EQ(expired.check("dup-effect")["found"], 2);
    EXPECT_THAT(expired.check("dup-effect").value("reason", ""), HasSubstr("inbox entries expire"));
    EXPECT_EQ(expired.exit, 0);
}

TEST_F(OwnFacts, a_duplicate_that_an_inbox_filters_out_is_no_second_processing) {
    std::string scenario = crash_with_inbox;
    const std::string effect = "effect: charge, ";
    scenario.erase(scenario.find(effect), effect.size());
    const JudgedRun result = run(scenario);
    EXPECT_EQ(result.check("dup-effect")["found"], 0);
    EXPECT_EQ(result.check("lost-effect")["found"], 0);
}

TEST_F(OwnFacts, a_delivery_check_says_so_if_there_is_no_consumer) {
    const JudgedRun result = run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {send: {topic: orders, count: 3}}}
expect: {lost-effect: 0}
)");
    EXPECT_EQ(result.check("lost-effect").value("reason", ""), "the run has no consumer");
}

TEST_F(OwnFacts, thousands_of_partitions_are_all_read_in_about_a_second) {
    const JudgedRun result = run(R"(
cluster:
  brokers: 1
  topics: {a: {partitions: 1000}, b: {partitions: 1000}, c: {partitions: 1000}}
clients: {shop: {send: {topic: c, count: 200, key: "k{n}"}}}
expect: {lost-acked: 0, acked: 200}
)");
    EXPECT_EQ(result.json["verdict"], "as-expected");
    EXPECT_LT(result.json["virtual_time_ns"], 2'000'000'000);
}

TEST_F(OwnFacts, a_later_deletion_does_not_hide_records_that_a_consumer_skipped) {
    const JudgedRun result = run(R"(
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {send: {topic: orders, count: 10, every: 1s}}
  billing: {start: 4500ms, consumer: {auto.offset.reset: latest}, assign: [orders/0]}
faults:
  - {at: 3s, do: {delete-records: {partition: orders/0, before: 2}}}
  - {at: 8s, do: {delete-records: {partition: orders/0, before: 6}}}
expect: {lost-delivery: 0}
)");
    EXPECT_EQ(result.json["verdict"], "not-as-expected");
    EXPECT_EQ(result.check("lost-delivery")["found"], 3);
}

TEST_F(OwnFacts, a_cut_that_only_delays_a_connection_has_an_effect) {
    const JudgedRun result = run(R"(
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {start: 1s, send: {topic: orders, count: 1}}
faults:
  - {at: 500ms, do: {cut: [shop, broker-1]}, for: 2s}
expect: {acked: 1}
)");
    EXPECT_EQ(result.json["verdict"], "as-expected");
    EXPECT_EQ(result.json["faults"][0]["touched"]["connections"], 1);
}

TEST_F(OwnFacts, a_run_waits_for_a_restarted_consumer_without_a_group) {
    const JudgedRun result = run(R"(
cluster: {brokers: 1, network: {latency: 40ms}, topics: {orders: {partitions: 1}}}
clients:
  shop: {send: {topic: orders, count: 5}}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0], process: {effect: charge}}
faults:
  - {at: 3s, do: {crash: billing}, for: 1s}
expect: {dup-effect: 0}
)");
    EXPECT_EQ(result.json["verdict"], "not-as-expected");
    EXPECT_EQ(result.check("dup-effect")["found"], 5);
}

TEST_F(OwnFacts, reading_aborted_results_is_not_blamed_on_the_old_protocol) {
    const JudgedRun result(
        source_path("tests/inputs/files/explain/aborted-results-with-old-protocol.yaml"), "");
    EXPECT_THAT(result.check("dup-effect").value("reason", ""), HasSubstr("read_uncommitted"));
}

TEST_F(OwnFacts, an_outbox_guarantees_that_each_row_has_its_record) {
    EXPECT_EQ(JudgedRun("loss-dual-write", "").check("ghost-effect")["promised"], false);
    EXPECT_EQ(JudgedRun("loss-dual-write", "--variant outbox").check("ghost-effect")["promised"],
              true);
}

TEST_F(OwnFacts, an_offset_that_holds_a_new_record_after_a_truncation_is_no_redelivery) {
    const JudgedRun result("repl-unclean-election", "");
    EXPECT_GT(result.check("inconsistent-offset")["found"], 0);
    EXPECT_EQ(result.check("dup-delivery")["found"], 0);
}

}  // namespace
}  // namespace brokerscope::test
