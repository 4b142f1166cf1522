// What `explain` says: one explanation in full, and the key facts of many others.

#include "tests/cli/explain_fixture.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <regex>
#include <string>

namespace brokerscope::test {
namespace {

TEST_F(Explain, a_lost_response_in_full) {
    const std::string text =
        std::regex_replace(explain("dup-lost-response"), std::regex(R"(\. )"), ".\n");
    const std::string path = source_path("tests/cli/explain-dup-lost-response.txt");
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr) std::ofstream(path) << text;
    std::ifstream in(path);
    const std::string golden{std::istreambuf_iterator<char>(in), {}};
    EXPECT_EQ(text, golden);
}

TEST_F(Explain, json_has_the_summary_and_the_experiments) {
    expect_facts(explain("dup-lost-response --json"),
                 {R"("headline": "shop/3 was sent once)", R"("summary": "shop/3 was sent once)",
                  R"("needed_faults": [ 0 ])", R"("role": "needed")", R"("result": "prevents")",
                  R"("costs": [)", R"("check": "dup-effect")", R"("explained": true)"});
}

TEST_F(Explain, chinese_has_every_part) {
    expect_facts(explain("dup-lost-response --lang zh"),
                 {"只发送了一次", "发生了什么", "为什么", "enable.idempotence=true"}, {"Why"});
}

TEST_F(Explain, a_loss_names_the_needed_faults_and_who_had_the_record) {
    expect_facts(explain("loss-acks1-crash"),
                 {"It needed fault 2 (a crash of broker-1", "Not needed: fault 1",
                  "when it was only on broker-1", "* T broker-2 starts leading orders/0 without",
                  "acks=all", "Cost: produce.latency", "Truncating to offset"});
}

TEST_F(Explain, a_skipped_record_is_followed_until_its_consumer_passes_it) {
    expect_facts(explain("offsets-new-partition-latest"),
                 {"billing resets its position in orders/1 to offset 40",
                  "Found no committed offset for partition orders-1"});
}

TEST_F(Explain, an_overtaken_retry_names_the_requests_in_flight) {
    expect_facts(explain("order-retry-inflight"),
                 {"order-log", "NOT_ENOUGH_REPLICAS", "max.in.flight.requests.per.connection",
                  "enable.idempotence=true"});
}

TEST_F(Explain, an_ignored_failure_names_the_application) {
    expect_facts(explain("loss-unhandled-failure --variant ignored"),
                 {"lost-unheard", "on.failure: ignore", "Expiring … record(s) for orders-0:"});
}

TEST_F(Explain, an_unclean_election_has_its_reason) {
    expect_facts(why_of(explain("repl-unclean-election")), {"unclean.leader.election.enable=true"});
    const std::string text = sample("loss-excuses-itself.yaml");
    expect_facts(why_of(text),
                 {"last known leader", "broker-1 had shop/", "only in its page cache"});
    expect_facts(text, {"Tried on this very run: with flush.messages=1"});
}

TEST_F(Explain, a_reused_offset_is_no_duplicate_delivery) {
    expect_facts(explain("repl-unclean-election --check dup-delivery"),
                 {"dup-delivery found no violation", "lost-acked"}, {"more than once"});
}

TEST_F(Explain, another_group_is_never_mentioned) {
    const std::string text = sample("explain-other-group.yaml");
    expect_facts(story_of(text) + why_of(text), {"No fault was needed"}, {"stats"});
    expect_facts(text, {"auto.offset.reset=earliest for billing"});
}

TEST_F(Explain, a_fix_applies_to_all_instances) {
    expect_facts(sample("explain-no-remedy-for-instances.yaml"),
                 {"Tried on this very run", "auto.offset.reset=earliest"});
}

TEST_F(Explain, an_early_commit_names_the_offset_and_the_record) {
    expect_facts(sample("explain-commit-ahead.yaml"),
                 {"billing committed offset 1 before shop/1 (offset 0) was processed"});
}

TEST_F(Explain, a_stopped_application_is_no_error_of_the_system) {
    expect_facts(sample("assignor-changed-in-a-rollout.yaml"),
                 {"new stopped with INCONSISTENT_GROUP_PROTOCOL"}, {"error of the system"});
}

TEST_F(Explain, a_missed_metric_says_who_waited_for_whom) {
    expect_facts(sample("rebalance-waits-for-the-slowest.yaml"),
                 {"for a-busy to rejoin (max.poll.interval.ms=", "static-members"});
}

TEST_F(Explain, a_stall_can_be_asked_about) {
    expect_facts(sample("side-second-owner-reads-again.yaml --check stall"),
                 {"Group workers made no progress", "session.timeout.ms"});
}

TEST_F(Explain, a_crashed_controller_is_part_of_the_story) {
    const std::string text = sample("side-broker-and-voter-die.yaml");
    expect_facts(story_of(text), {"controller-1 crashes"});
    expect_facts(why_of(text), {"controller-1 was unavailable"}, {"slow to copy"});
}

TEST_F(Explain, the_most_common_failure_comes_first) {
    expect_facts(explain(source_path("tests/cli/reports/isr-flapping.yaml")),
                 {"after retries for NOT_ENOUGH_REPLICAS (explained above)"});
}

TEST_F(Explain, equal_bytes_are_different_records) {
    expect_facts(sample("side-equal-records.yaml --record feeder/3"), {"offset 1 of jobs/0"},
                 {"again", "repeats", "duplicate", "jobs/1"});
}

TEST_F(Explain, wiped_disks_are_named) {
    const std::string text = sample("side-every-copy-gone.yaml");
    expect_facts(why_of(text), {"The disk of broker-3 was wiped", "last replica"});
}

TEST_F(Explain, a_full_disk_is_named_and_logged) {
    const std::string text = sample("side-no-room-anywhere.yaml");
    expect_facts(why_of(text), {"The disk of broker-1 was full"});
    expect_facts(text, {"No space left on device"});
}

TEST_F(Explain, records_deleted_unread_are_a_harm) {
    expect_facts(sample("side-old-clock.yaml"),
                 {"deleted before any consumer polled", "It needed fault 0 (a clock error",
                  "LogAppendTime"});
    expect_facts(sample("side-old-clock.yaml --record sensor/1"), {"retention.ms", "timestamp"});
}

TEST_F(Explain, two_members_that_each_read_a_record_are_told_apart) {
    expect_facts(sample("side-second-owner-reads-again.yaml"),
                 {"After worker had processed", "worker-2 resumed at the committed offset"},
                 {"same consumer", "twice"});
}

TEST_F(Explain, an_invariant_names_its_faults) {
    expect_facts(sample("invariants-off-by-a-bit.yaml --check I-truehw"),
                 {"The invariant I-truehw was violated", "a disk wipe on broker-3",
                  "broker-3 became the leader after a disk wipe had erased shop/1",
                  "The invariant is violated:"});
}

TEST_F(Explain, a_check_that_was_not_judged_says_why) {
    std::ofstream(folder_.path() + "/down.yaml") << R"(scenario: down
title: The only replica stays down
cluster: {brokers: 2, topics: {orders: {replicas: [[1]]}}}
clients: {shop: {send: {topic: orders, count: 3}}}
faults: [{at: 2s, do: {crash: broker-1}, for: ever}]
expect: {lost-acked: 0}
)";
    expect_facts(explain("down.yaml"),
                 {"lost-acked was not judged", "broker-1 crashes", "orders/0 cannot be read"});
}

TEST_F(Explain, a_record_without_a_key_is_told_and_not_its_neighbor) {
    std::ofstream(folder_.path() + "/keyless.yaml") << R"(scenario: keyless
title: One record of a batch has no key
cluster: {brokers: 1, topics: {prices: {config: {cleanup.policy: compact}}}}
clients:
  shop:
    producer: {linger.ms: 500}
    send: [{topic: prices, count: 2, key: "k{n}"}, {topic: prices, count: 1, start: 200ms}]
expect: {}
)";
    expect_facts(explain("keyless.yaml"), {"INVALID_RECORD", "shop/3 has no key"});
}

TEST_F(Explain, a_fault_that_prolongs_the_first_rebalance_is_the_cause_of_the_stall) {
    const std::string text = written(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 3}}
  billing: {instances: 2, consumer: {group.id: billing, auto.offset.reset: earliest}, subscribe: orders}
faults:
  - {at: 0s, do: {lose: {api: ListOffsets, kind: response}}, for: 10s}
  - {at: 1s, do: {slow: {between: [shop, broker-1], bandwidth: 50KB/s}}, for: 1s}
)",
                                     "--check stall");
    expect_facts(text,
                 {"The main cause is fault 0", "group.initial.rebalance.delay.ms=3000",
                  "ListOffsets traffic between"},
                 {"No fault was needed", "slow network"});
}

TEST_F(Explain, a_producer_waits_for_a_request_that_a_power_loss_swallowed) {
    const std::string text = written(R"(
cluster: {brokers: 3, topics: {orders: {replicas: [[1, 2, 3]]}}}
clients:
  shop:
    producer: {max.in.flight.requests.per.connection: 1}
    send: {topic: orders, count: 20, every: 200ms}
faults:
  - {at: 1s, do: {pause: broker-2}, for: 2s}
  - {at: 2500ms, do: {power-loss: broker-1}, for: 1s}
)",
                                     "--check stall");
    expect_facts(text, {"shop did not see its connection close when broker-1 went down",
                        "attempt 1 failed with REQUEST_TIMED_OUT", "receives an acknowledgment"});
}

TEST_F(Explain, a_send_that_never_ends_or_never_starts_says_what_it_waited_for) {
    const std::string start = R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {send: {topic: orders, count: 1, start: 2s}, on.failure: ignore}}
faults: )";
    expect_facts(
        why_of(written(start + "[{when: {record.sent: {}}, do: {pause: shop}, for: ever}]")),
        {"shop was paused for"});
    expect_facts(why_of(written(start + "[{at: 0s, do: {crash: broker-1}, for: 100s}]")),
                 {"max.block.ms", "broker-1 was down for"});
}

TEST_F(Explain, two_faults_that_each_suffice_are_both_in_the_summary) {
    expect_facts(written(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    producer: {request.timeout.ms: 500, delivery.timeout.ms: 1000}
    send: [{topic: orders, count: 1}, {topic: orders, count: 1, start: 3s}]
faults: [{at: 2s, do: {isolate: shop}, for: 5s}, {at: 2s, do: {pause: broker-1}, for: 5s}]
)"),
                 {"Such cases are caused by fault 0", "and independently by fault 1"});
}

TEST_F(Explain, a_rebalance_loop_is_tested_on_its_beginning) {
    const std::string text = written(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 400}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.interval.ms: 5000}
    subscribe: orders
    process: {takes: 20ms, effect: charge}
)");
    expect_facts(text, {"exceeded max.poll.interval.ms", "reruns cover only its first",
                        "with max.poll.interval.ms=300000 for billing",
                        "no deduplication table (sink.inbox) for billing"});
}

TEST_F(Explain, a_batch_that_cannot_fit_the_buffer_names_both_settings) {
    expect_facts(written(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {producer: {batch.size: 2000, buffer.memory: 1000}, send: {topic: orders}}}
)"),
                 {"batch.size (2000 bytes) is larger than buffer.memory (1000 bytes)"});
}

TEST_F(Explain, a_damaged_follower_matters_once_it_leads) {
    expect_facts(written(R"(
cluster: {brokers: 2, topics: {orders: {replicas: [[1, 2]]}}}
clients: {shop: {send: {topic: orders, count: 3, every: 100ms}}}
faults:
  - {at: 1s, do: {disk.corrupt: {node: broker-2, partition: orders/0, offset: 2}}}
  - {at: 2s, do: {elect: {partition: orders/0, leader: broker-2}}}
)"),
                 {"broker-2 became the leader with its damaged log"});
}

TEST_F(Explain, chinese_lists_copies_in_two_partitions_with_single_spaces) {
    std::ofstream(folder_.path() + "/two.yaml") << R"(scenario: two
title: Two
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {send: {topic: orders, count: 1, key: a}, on.restart: again}}
faults: [{at: 1s, do: {add-partitions: {topic: orders, to: 5}}}, {at: 2s, do: {crash: shop}, for: 1s}]
expect: {}
)";
    const std::string text =
        run_brokerscope("explain two.yaml --lang zh --json", folder_.path()).text;
    expect_facts(text, {"的偏移量 0 和 orders/4 的偏移量 0"}, {"没有 Leader"});
}

TEST_F(Explain, a_restarted_producer_does_not_send_the_request_of_its_previous_process) {
    expect_facts(sample("crash-before-request-leaves.yaml"),
                 {"Before the request with shop/3 had left the process, shop crashed"},
                 {"writes shop/3", "ompaction"});
}

TEST_F(Explain, the_summary_names_a_batch_that_overtook_the_first_one) {
    expect_facts(part(explain("idem-first-batch-hole"), "failed:", " What happened "),
                 {"had no state for shop and accepted a later batch first"});
}

TEST_F(Explain, a_timeout_that_the_broker_reports_is_not_logged_as_a_disconnect) {
    expect_facts(sample("broker-times-out.yaml"),
                 {"Got error produce response with correlation id 15 "},
                 {"PRODUCE request with correlation id 15 "});
}

TEST_F(Explain, metrics_forget_a_revoked_partition_and_a_removed_replica) {
    const auto ends_above_zero = [&](const char* file, const std::string& metric) {
        return std::regex_search(sample(file), std::regex(metric + R"( \d+ → \d+ → [1-9])"));
    };
    EXPECT_FALSE(ends_above_zero("revoked-partition.yaml", "billing-1 records-lag"));
    EXPECT_FALSE(ends_above_zero("moved-partition.yaml", "UnderReplicatedPartitions"));
}

TEST_F(Explain, a_rerun_has_the_same_harm_only_if_it_has_the_same_cause) {
    expect_facts(sample("stops-for-another-reason.yaml"),
                 {"The cause is fault 0", "web stops with REQUEST_TIMED_OUT is 0"});
    expect_facts(sample("loss-changes-its-reason.yaml"), {"The cause is fault 0"},
                 {"partly due to fault 1"});
}

TEST_F(Explain, the_effects_of_a_fault_that_was_not_needed_are_no_reasons) {
    expect_facts(sample("slow-transaction.yaml"),
                 {"No fault was needed", "outlasted transaction.timeout.ms"},
                 {"was unavailable", "transaction.timeout.ms=10000 for web"});
    expect_facts(sample("harmless-deletion.yaml"), {"No fault was needed: billing committed"});
}

TEST_F(Explain, transactions_are_told_apart_and_their_ids_can_expire) {
    expect_facts(sample("transaction-never-started.yaml"), {"shop asks to commit"},
                 {"decides to commit"});
    expect_facts(sample("expired-transactional-id.yaml"),
                 {"expired the idle transactional.id of pipeline-2",
                  "transactional.id.expiration.ms=604800000"},
                 {"pipeline-3 stops"});
    expect_facts(sample("all-aborted.yaml"), {"A rerun with isolation.level=read_committed"});
}

TEST_F(Explain, only_a_leader_that_asks_for_an_isr_change_logs_and_counts_it) {
    expect_facts(sample("fenced-leader.yaml"), {"UnderReplicatedPartitions"},
                 {"IsrShrinksPerSec", "ISR updated to"});
}

TEST_F(Explain, a_reason_that_is_over_or_came_too_late_is_not_given) {
    expect_facts(sample("batch-given-up.yaml"), {"gave up"}, {"kept retrying"});
    expect_facts(sample("skipped-before-a-late-marker.yaml"), {"1 of 400 such cases"});
}

TEST_F(Explain, what_only_adds_cases_or_never_happened_is_not_the_cause) {
    expect_facts(sample("skipped-anyway.yaml"),
                 {"lost-delivery: shop/14 ", "partly due to fault 0"}, {"The cause is"});
    expect_facts(sample("redelivered-before-the-fault.yaml"), {"dup-delivery: shop/27 ", "fault 1"},
                 {"The cause is"});
    expect_facts(sample("never-aborts.yaml"), {"read_uncommitted"},
                 {"does not rewind after an abort (explained"});
    expect_facts(sample("fewer-resends.yaml"), {"replication.factor=3"}, {"proves little"});
}

TEST_F(Explain, the_story_is_that_of_the_copy_that_was_harmed) {
    expect_facts(sample("truncated-first-copy.yaml"), {"billing-2 crashed"},
                 {"although it was already written"});
    expect_facts(sample("never-ended.yaml"),
                 {"is in an aborted transaction", "had not asked to commit or abort"},
                 {"is in no log", "cannot be read"});
    expect_facts(sample("skipped-without-a-group.yaml"), {"went on (on.error: skip)"},
                 {"has no group (explained"});
}

TEST_F(Explain, a_fault_is_not_dismissed_because_another_record_is_lost_without_it) {
    expect_facts(sample("another-record-instead.yaml"),
                 {"This case comes from fault 1", "and fault 5 (a leader election",
                  "For harm of this kind, fault 1"},
                 {"Not needed"});
}

TEST_F(Explain, a_stall_names_its_own_faults_although_fewer_cause_another_stall) {
    expect_facts(sample("stall-of-three-crashes.yaml"), {"This case comes from fault 0 (a crash"});
}

TEST_F(Explain, a_new_leader_that_once_had_the_record_is_told_with_how_it_lost_it) {
    expect_facts(sample("wiped-last-leader.yaml"),
                 {"broker-3 became the leader after a disk wipe had erased shop/2"});
}

TEST_F(Explain, a_stall_names_the_transaction_that_it_waited_for) {
    expect_facts(sample("marker-for-paused-leader.yaml"),
                 {"to write the markers and complete a transaction of shop"},
                 {"Metadata responses"});
    expect_facts(sample("isolated-transaction-coordinator.yaml"),
                 {"billing could not read past an open transaction"}, {"for Fetch responses"});
}

TEST_F(Explain, a_wait_is_for_the_node_that_was_in_the_way) {
    expect_facts(sample("silent-old-leader.yaml"),
                 {"for Produce responses from broker-2 for at least T (request.timeout.ms=30000)"});
    expect_facts(sample("follower-with-stale-metadata.yaml"), {"had not learned that"});
    expect_facts(sample("retention-during-commit.yaml"), {"for OffsetCommit responses"},
                 {"from offset 12 to 49"});
}

TEST_F(Explain, a_failed_send_is_explained_even_if_a_later_one_succeeds) {
    expect_facts(sample("resent-until-it-works.yaml"),
                 {"364 failed sends", "could not get the producer ID"});
}

TEST_F(Explain, a_rejection_is_told_with_its_reason) {
    expect_facts(sample("sequence-after-wipe.yaml"),
                 {"had started without earlier batches of shop"});
    expect_facts(sample("keyless-neighbor.yaml"), {"shared its batch with a record without a key"});
}

TEST_F(Explain, a_duplicate_is_told_with_what_came_before_it) {
    expect_facts(sample("reset-before-processor.yaml"),
                 {"moved the committed offset back from 21 to 0"}, {"as one step"});
    expect_facts(sample("duplicate-before-main-fault.yaml"), {"it came from fault 2"},
                 {"Not needed"});
}

TEST_F(Explain, a_write_cycle_shows_both_orders) {
    expect_facts(sample("write-cycle.yaml"),
                 {"not isolated from each other, and", "orders/0 (first at offset 2, last at 3)"});
}

TEST_F(Explain, a_consumer_that_is_blocked_in_a_commit_is_told_so) {
    expect_facts(sample("blocked-in-commit.yaml"), {"blocked in a synchronous offset commit"});
}

TEST_F(Explain, a_fault_that_only_changes_the_reason_for_a_violation_is_not_needed) {
    expect_facts(sample("abort-before-a-fault.yaml"), {"No fault was needed"}, {"It needed"});
    expect_facts(sample("reason-hidden-by-lost-message.yaml"), {"No fault was needed"});
}

TEST_F(Explain, sending_is_told_apart_from_arriving) {
    expect_facts(sample("slow-early-commit.yaml"), {"sent its commit of offset 9"});
    expect_facts(sample("request-never-left.yaml"), {"had left the process"}, {"was acknowledged"});
}

TEST_F(Explain, a_broker_that_is_down_reports_no_metrics) {
    expect_facts(sample("no-metrics-while-down.yaml"), {"What its metrics would show"},
                 {"broker-1 UnderReplicatedPartitions"});
}

TEST_F(Explain, the_isolation_level_is_not_blamed_for_a_committed_record) {
    expect_facts(sample("committed-input-read-twice.yaml"), {"dup-effect"},
                 {"whether or not its transaction"});
}

TEST_F(Explain, what_left_no_record_behind_causes_no_stall_or_duplicate) {
    expect_facts(sample("aborted-input-is-not-waiting.yaml"), {"asks to abort"},
                 {"Group pipeline made no progress"});
    expect_facts(part(sample("intercepted-then-duplicated.yaml"), "dup-log", "What happened"),
                 {"although it was already written"});
}

TEST_F(Explain, an_action_that_changes_nothing_or_only_undoes_another_is_not_needed) {
    for (const char* file : {"reset-to-the-same-offset.yaml", "start-undoes-a-fault.yaml"})
        expect_facts(sample(file), {"It needed fault"}, {"It needed fault 1"});
}

TEST_F(Explain, a_second_start_at_the_latest_offset_is_told_by_the_missing_commit) {
    expect_facts(sample("first-commit-lost.yaml"), {"but no offset was stored"},
                 {"stayed in the group"});
}

TEST_F(Explain, a_node_logs_and_measures_only_what_it_knows) {
    expect_facts(sample("isolated-leader-shrinks-its-isr.yaml"), {"Shrinking ISR from 3,4,5 to 3"});
    expect_facts(sample("offline-partitions.yaml"), {"OfflinePartitionsCount"},
                 {"broker-1 OfflinePartitionsCount"});
}

TEST_F(Explain, a_change_guarantees_nothing_while_inbox_entries_still_expire) {
    expect_facts(sample("inbox-expires-anyway.yaml"),
                 {"no guarantee for other runs: inbox entries"});
}

TEST_F(Explain, a_recording_shows_a_rejection_as_a_rejection) {
    for (const char* question : {"", " --check failed", " --check lost-unheard"}) {
        expect_facts(sample(std::string("refused-invoice.trace") + question),
                     {"billing received a rejection for billing/3", "recording of real clients"},
                     {"no response", "cannot tell whether", "reported a failure"});
        expect_facts(sample(std::string("too-large.trace") + question),
                     {"rejected shop/2 with MESSAGE_TOO_LARGE"}, {"cannot tell whether"});
    }
}

TEST_F(Explain, a_recording_shows_a_consumer_that_vanished) {
    expect_facts(sample("../commits-first.trace"),
                 {"billing commits offset 3", "without a LeaveGroup request",
                  "resumed at the committed offset 3"});
}

TEST_F(Explain, a_recording_warns_of_a_shared_client_id) {
    expect_facts(sample("two-groups.trace"), {"give each consumer its own client.id"});
}

TEST_F(Explain, a_clean_run_says_so_and_an_unknown_name_is_an_error) {
    expect_facts(explain("dup-lost-response --variant idempotence"), {"Nothing went wrong"});
    EXPECT_EQ(run_brokerscope("explain dup-lost-response --check nothing", folder_.path()).exit, 2);
    EXPECT_EQ(run_brokerscope("explain dup-lost-response --record shop/99", folder_.path()).exit,
              2);
}

}  // namespace
}  // namespace brokerscope::test
