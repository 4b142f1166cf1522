// Which of several faults, waits and results the summary of an explanation names.

#include "tests/cli/explain_fixture.h"
#include "tests/support/paths.h"

namespace brokerscope::test {
namespace {

TEST_F(Explain, a_fault_that_is_neither_needed_nor_in_the_story_is_left_out) {
    expect_facts(sample("only-replica-wiped-among-others.yaml"), {"main cause is fault 1"},
                 {"together with either"});
    expect_facts(sample("earlier-loss-advances-a-counter.yaml"),
                 {"comes from fault 0 (the loss of one Produce response at T), with fault 1"});
    expect_facts(sample("restart-wakes-the-sender.yaml"),
                 {"main cause is fault 2", "request.timeout.ms=30000, noticed only"});
    expect_facts(sample("failover-within-a-longer-wait.yaml"),
                 {"The cause is fault 2 (a pause of leader(orders/2) at T):"});
}

TEST_F(Explain, a_stall_is_told_by_the_wait_that_ended_last) {
    expect_facts(sample("first-replica-back-leads.yaml"), {"after its restart, broker-3 waited"});
    expect_facts(sample("isolated-with-a-parked-record.yaml"),
                 {"traffic between mailer and broker-3"}, {"No fault was needed"});
    expect_facts(sample("scaled-to-zero-while-cut-off.yaml"), {"no running member"},
                 {"waiting for LeaveGroup"});
    expect_facts(sample("only-member-paused.yaml"), {": billing was paused for"});
    expect_facts(sample("connect-timeout-at-its-maximum.yaml"),
                 {"(socket.connection.setup.timeout.max.ms, fault 4)"},
                 {"receives an acknowledgment"});
    expect_facts(sample("transaction-outlasts-an-outage.yaml"), {": payments/1 had no leader"});
}

TEST_F(Explain, a_check_that_was_not_judged_is_not_reported_as_zero) {
    expect_facts(sample("duplicates-in-an-unreadable-log.yaml"), {"(it was not judged before)"},
                 {"dup-log rises from 0"});
    expect_facts(sample("power-never-returns.yaml"),
                 {"only in its page cache", "so the check is not judged"});
}

TEST_F(Explain, a_record_is_explained_by_its_own_history) {
    expect_facts(sample("resent-after-its-acknowledgment.yaml"),
                 {"): after its restart, web sent"});
    expect_facts(sample("lost-extra-records.yaml"), {"acks=all for shop prevents it"});
    expect_facts(sample("backlog-outgrows-a-segment.yaml"), {"so its batch had grown"});
}

TEST_F(Explain, a_wait_that_no_request_shows_is_found) {
    expect_facts(sample("commit-without-a-broker.yaml"),
                 {": billing was blocked in a synchronous offset commit"});
    expect_facts(sample("follower-waits-on-a-dead-connection.yaml"),
                 {"still in the ISR of __transaction_state/0", "replica.socket.timeout.ms=30000"});
    expect_facts(sample("transaction-log-below-its-minimum.yaml"), {"needed a coordinator"});
}

TEST_F(Explain, a_wait_that_never_happened_or_came_too_late_is_not_told) {
    expect_facts(sample("elected-while-isolated.yaml"), {"had not learned"},
                 {"still in the ISR of orders/0"});
    expect_facts(sample("crash-after-the-last-write.yaml"), {"auto.offset.reset=latest started"},
                 {"remained the leader"});
    expect_facts(sample("unused-topic-deleted.yaml"), {"may only have changed the timing"});
}

TEST_F(Explain, a_record_that_never_left_its_producer_can_be_followed_in_the_trace) {
    const Output output = run_brokerscope(
        "trace --follow shop/1 " +
            source_path("tests/inputs/files/explain/record-never-leaves-the-buffer.yaml"),
        folder_.path());
    EXPECT_EQ(output.exit, 0);
    expect_facts(output.text, {"record.sent"}, {"batch.sent"});
}

TEST_F(Explain, a_change_that_hides_the_harm_is_no_fix) {
    expect_facts(sample("aborted-input-expires.yaml"), {"A rerun with retention.ms=-1"},
                 {"commit: after for pipeline prevents"});
    expect_facts(sample("static-member-stops-instead.yaml"),
                 {"No change that was tried prevents it"});
}

TEST_F(Explain, keeps_waits_that_decided_nothing_out_of_the_summary) {
    expect_facts(opening_of(sample("timeout-noticed-late.yaml")), {"woke up at T"}, {"not fenced"});
    expect_facts(opening_of(sample("expires-before-the-new-leader-is-known.yaml")),
                 {"remained the leader"}, {"too small"});
    expect_facts(opening_of(sample("quick-rejections-in-a-loop.yaml")), {"MESSAGE_TOO_LARGE"},
                 {"request.timeout.ms"});
    expect_facts(opening_of(sample("leader-paused-behind-a-dead-follower.yaml")),
                 {"T for broker-1"}, {"remained the leader"});
    expect_facts(opening_of(sample("one-member-is-enough.yaml")), {"coordinator, broker-1"},
                 {"billing-2"});
}

TEST_F(Explain, tells_what_a_needed_fault_did) {
    expect_facts(opening_of(sample("connect-outlasts-the-coordinator.yaml")),
                 {"trying to connect to broker-1 for at least T"});
    expect_facts(opening_of(sample("fenced-after-a-lost-quorum.yaml")), {"no majority"});
    expect_facts(opening_of(sample("queued-behind-a-paused-follower.yaml")), {"T for broker-3"});
    expect_facts(opening_of(sample("position-lookup-is-lost.yaml")), {"ListOffsets"},
                 {"No fault was needed"});
    expect_facts(opening_of(sample("crash-within-the-first-write.yaml")), {"offsets 16 and 54"});
    expect_facts(opening_of(sample("followers-miss-an-election.yaml")), {"fault 2"});
}

TEST_F(Explain, blames_no_fault_or_setting_that_had_no_part) {
    expect_facts(opening_of(sample("drift-prolongs-the-run.yaml")), {"busy processing"},
                 {"clock drift"});
    expect_facts(opening_of(sample("error-that-no-retry-helps.yaml")), {"does not retry after"},
                 {"no retries left"});
    expect_facts(opening_of(sample("one-key-in-two-topics.yaml")), {"only within a partition"},
                 {"no explicit partition"});
    expect_facts(opening_of(sample("other-group-never-finishes.yaml")),
                 {"auto.offset.reset=earliest for mailer prevents it"});
}

TEST_F(Explain, the_named_faults_reproduce_the_case) {
    expect_facts(opening_of(sample("two-cuts-isolate-the-coordinator.yaml")),
                 {"fault 2", "fault 3"});
    expect_facts(opening_of(sample("reelected-before-truncating.yaml")), {"fault 6"},
                 {"received no response"});
    expect_facts(opening_of(sample("crash-after-the-deciding-election.yaml")),
                 {"fault 7", ", with fault 0"});
}

TEST_F(Explain, a_fault_that_only_moves_the_harm_is_set_apart) {
    expect_facts(opening_of(sample("crash-reorders-two-lookups.yaml")), {", with fault 1"});
    expect_facts(opening_of(sample("transaction-hangs-elsewhere.yaml")), {"fault 0"}, {"fault 2"});
    expect_facts(opening_of(sample("crash-before-both-effects.yaml")), {"billing paused"},
                 {"crash of"});
    expect_facts(opening_of(sample("isolated-while-failing-anyway.yaml")), {"No fault was needed"});
}

TEST_F(Explain, names_the_node_and_setting_that_decided) {
    expect_facts(opening_of(sample("caught-up-follower-is-cut-off.yaml")), {"for broker-2"},
                 {"for broker-1"});
    expect_facts(opening_of(sample("cuts-leave-no-majority.yaml")), {"no majority"});
    expect_facts(opening_of(sample("old-session-outlasts-an-outage.yaml")), {"previous session"});
    expect_facts(opening_of(sample("input-revoked-before-its-commit.yaml")), {"gave up orders/2"});
    expect_facts(opening_of(sample("other-producer-ignores-keys.yaml")), {"ignore"},
                 {"explicitly"});
}

TEST_F(Explain, counts_retries_for_each_send) {
    expect_facts(why_of(sample("resend-has-no-retries.yaml")), {"no retries left"},
                 {"when its batch was"});
}

TEST_F(Explain, one_request_in_flight_is_no_guarantee_against_an_abandoned_one) {
    expect_facts(sample("abandoned-request-with-one-in-flight.yaml"),
                 {"had given up on was written late"});
}

TEST_F(Explain, tells_the_step_that_ended_a_transaction) {
    expect_facts(opening_of(sample("crash-leaves-a-transaction-to-time-out.yaml")),
                 {"pipeline-1 crashed"}, {"was down"});
    expect_facts(opening_of(sample("rejected-long-after-the-abort.yaml")), {"had not asked"},
                 {"broker-1 rejected"});
    expect_facts(opening_of(sample("producer-fences-itself.yaml")), {"asked for a new epoch"});
    expect_facts(opening_of(sample("second-owner-does-not-rewind.yaml")), {"pipeline-2 aborted"},
                 {"pipeline-1"});
    expect_facts(opening_of(sample("output-times-out-before-the-reset.yaml")),
                 {"transaction 1 of pipeline failed"});
}

TEST_F(Explain, finds_a_reason_behind_another) {
    expect_facts(opening_of(sample("behind-an-oversized-batch.yaml")), {"earlier batch"});
    expect_facts(opening_of(sample("parked-behind-a-slow-link.yaml")), {"kept failing"});
    expect_facts(opening_of(sample("two-followers-then-a-small-isr.yaml")),
                 {"min.insync.replicas=2"});
    expect_facts(opening_of(sample("no-position-and-stale-metadata.yaml")), {"had not learned"});
    expect_facts(opening_of(sample("shutdown-elects-a-lagging-replica.yaml")),
                 {"shutdown of broker-2"});
    expect_facts(opening_of(sample("crash-before-the-first-commit.yaml")),
                 {"main cause is fault 2"});
    expect_facts(opening_of(sample("written-before-the-first-rebalance.yaml")),
                 {"auto.offset.reset=latest"}, {"first rebalance of"});
}

TEST_F(Explain, a_log_check_is_not_measured_in_an_excerpt) {
    expect_facts(opening_of(sample("duplicate-in-a-long-run.yaml")), {"on.restart: next"},
                 {"reruns cover only"});
}

TEST_F(Explain, prefers_a_reason_to_its_consequence) {
    expect_facts(opening_of(sample("slow-poll-then-a-failed-commit.yaml")),
                 {"exceeded max.poll.interval.ms"});
    expect_facts(opening_of(sample("slow-poll-forgets-the-position.yaml")),
                 {"exceeded max.poll.interval.ms"});
    expect_facts(opening_of(sample("stop-after-both-attempts.yaml")), {"retried shop/2"},
                 {"shut down"});
    expect_facts(opening_of(sample("last-commit-is-slow.yaml")), {"no running member"});
    expect_facts(opening_of(sample("late-heartbeat-delays-the-assignment.yaml")),
                 {"high watermark"});
    expect_facts(opening_of(sample("former-leader-is-cut-off.yaml")),
                 {"traffic between broker-1 and broker-3"});
    expect_facts(opening_of(sample("replaced-before-it-registers.yaml")),
                 {"had not fenced broker-1"}, {"registered and"});
    expect_facts(opening_of(sample("earlier-crash-starts-the-stall.yaml")), {"fault 3"});
    expect_facts(opening_of(sample("another-owner-pauses.yaml")), {"which was billing-2"});
}

TEST_F(Explain, a_stall_of_another_instance_is_no_fix) {
    expect_facts(opening_of(sample("marker-stalls-every-instance.yaml")),
                 {"No change that was tried"});
}

TEST_F(Explain, says_why_two_members_had_one_record) {
    expect_facts(opening_of(sample("busy-during-a-rejoin.yaml")), {"sends no heartbeats"});
    expect_facts(opening_of(sample("new-instance-rescans.yaml")), {"rescan: true"}, {"fault 0"});
    expect_facts(opening_of(sample("prefetched-before-a-pause.yaml")), {"session had timed out"});
    expect_facts(opening_of(sample("crash-among-other-duplicates.yaml")), {"pipeline-1 crashed"});
}

TEST_F(Explain, names_the_first_obstacle_on_the_way) {
    expect_facts(opening_of(sample("isolated-through-an-election.yaml")),
                 {"could not reach any broker"}, {"new leader"});
    expect_facts(opening_of(sample("bootstrap-connections-hang.yaml")), {"trying to connect"},
                 {"no coordinator"});
    expect_facts(opening_of(sample("cut-then-power-loss-without-acks.yaml")),
                 {"fault 0", "fault 1"});
    expect_facts(opening_of(sample("shutdown-aborts-first.yaml")), {"asked to abort"},
                 {"scenario specifies"});
}

TEST_F(Explain, the_replicas_that_stay_down_are_those_of_the_record) {
    expect_facts(why_of(sample("all-replicas-stay-without-power.yaml")),
                 {"replicas of orders/0 were down"}, {"__consumer_offsets"});
}

TEST_F(Explain, a_wait_that_a_longer_one_covers_is_no_cause) {
    expect_facts(opening_of(sample("crash-behind-a-cut.yaml")), {"fault 2"}, {"fault 4"});
    expect_facts(opening_of(sample("pause-behind-an-isolation.yaml")), {"The cause is fault 0"},
                 {"fault 1"});
    expect_facts(opening_of(sample("successor-cannot-store-an-assignment.yaml")),
                 {"could not store an assignment", "min.insync.replicas=2"}, {"trying to connect"});
    expect_facts(opening_of(sample("outage-outlasts-a-commit.yaml")), {"mails/2 had no leader"},
                 {"synchronous offset commit"});
    expect_facts(opening_of(sample("busy-next-to-a-slow-broker.yaml")), {"busy processing"},
                 {"slow or stalled"});
    expect_facts(opening_of(sample("lost-request-outlasts-a-pause.yaml")),
                 {"request.timeout.ms=30000"}, {"the only replica"});
    expect_facts(opening_of(sample("shutdown-after-a-lost-request.yaml")), {"The cause is fault 0"},
                 {"fault 1"});
}

TEST_F(Explain, an_attempt_to_connect_hangs_because_of_the_fault_at_its_start) {
    expect_facts(opening_of(sample("attempt-outlasts-the-run.yaml")),
                 {"trying to connect to broker-5"}, {"had not fenced"});
    expect_facts(opening_of(sample("halt-during-a-doomed-attempt.yaml")), {"The cause is fault 3"},
                 {"fault 2"});
    expect_facts(opening_of(sample("broker-cannot-create-the-offsets-topic.yaml")),
                 {"broker-1 was trying to connect to controller-1"});
    expect_facts(opening_of(sample("producer-ids-from-a-former-controller.yaml")),
                 {"broker-2 was trying to connect to controller-3"});
}

TEST_F(Explain, says_why_a_client_or_a_rebalance_got_no_further) {
    expect_facts(opening_of(sample("known-brokers-refuse-metadata.yaml")),
                 {"brokers that it asked refused connections"});
    expect_facts(opening_of(sample("rebalance-on-a-former-coordinator.yaml")),
                 {"no longer the coordinator"}, {"JoinGroup"});
    expect_facts(opening_of(sample("member-id-that-nobody-received.yaml")),
                 {"lost JoinGroup response (session.timeout.ms=45000"});
    expect_facts(opening_of(sample("metadata-before-the-id.yaml")), {"Metadata"}, {"producer ID"});
    expect_facts(opening_of(sample("later-send-blocks.yaml")), {"The cause is fault 1"},
                 {"fault 0"});
}

TEST_F(Explain, names_the_step_that_sealed_the_fate_of_a_record) {
    expect_facts(opening_of(sample("shutdown-discards-a-buffer.yaml")),
                 {"the abort of its transaction discarded it"}, {"does not retry"});
    expect_facts(opening_of(sample("power-loss-reopens-a-transaction.yaml")),
                 {"had lost the commit marker"});
    expect_facts(opening_of(sample("clock-step-ages-a-transaction.yaml")),
                 {"a clock error made transaction 14"}, {"outlasted"});
    expect_facts(opening_of(sample("reset-skips-a-failing-record.yaml")),
                 {"an offset reset moved group mailer"}, {"through timing"});
    expect_facts(opening_of(sample("former-leader-writes-a-pair-late.yaml")),
                 {"a retry of web/32 was written first"});
}

TEST_F(Explain, a_fault_on_an_unrelated_node_is_set_apart) {
    expect_facts(opening_of(sample("pauses-change-what-a-power-loss-keeps.yaml")),
                 {"The cause is fault 0"}, {"fault 1"});
    expect_facts(opening_of(sample("broker-crash-sizes-a-poll.yaml")),
                 {"The cause is fault 1", "with fault 0"});
    expect_facts(opening_of(sample("isolated-member-among-other-faults.yaml")), {"is fault 4"});
    expect_facts(opening_of(sample("controller-pause-decides-a-race.yaml")), {"with fault 3"});
    expect_facts(opening_of(sample("shutdown-after-a-reassignment.yaml")), {"fault 3"},
                 {"fault 2"});
}

TEST_F(Explain, a_client_waits_for_the_request_that_has_its_work) {
    expect_facts(opening_of(sample("handshake-with-a-paused-leader.yaml")),
                 {"ApiVersions responses from broker-1"}, {"Produce responses"});
    expect_facts(opening_of(sample("response-sent-before-a-crash.yaml")),
                 {"traffic between billing and broker-1"}, {"did not see"});
    expect_facts(opening_of(sample("isolation-within-a-held-id.yaml")), {"producer ID"},
                 {"fault 0"});
    expect_facts(opening_of(sample("leader-misses-a-smaller-isr.yaml")),
                 {"the leader waited", "broker-2"});
}

TEST_F(Explain, leaves_out_what_took_nothing_away) {
    expect_facts(opening_of(sample("unclean-winner-never-leads.yaml")), {"a bit flipped"},
                 {"unclean election"});
    expect_facts(opening_of(sample("quick-reassignment-before-a-stall.yaml")),
                 {"remained the leader"}, {"competed"});
    expect_facts(opening_of(sample("another-stall-without-faults.yaml")), {"main cause is fault 0"},
                 {"made it longer"});
    expect_facts(opening_of(sample("restart-changes-the-sticky-partition.yaml")),
                 {"The cause is fault 0"});
}

TEST_F(Explain, leaves_out_what_did_not_decide_the_case) {
    expect_facts(why_of(sample("commit-after-the-offset-fetch.yaml")), {"no committed offset"},
                 {"did not get back"});
    expect_facts(opening_of(sample("stop-before-the-record.yaml")), {"read_uncommitted"},
                 {"stopped"});
    expect_facts(opening_of(sample("input-and-output-aborted.yaml")), {"shop asked to abort"},
                 {"pipeline-2 asked"});
    expect_facts(opening_of(sample("expiry-before-an-idle-id.yaml")), {"had expired the idle"},
                 {"delivery.timeout.ms"});
    expect_facts(opening_of(sample("rejection-before-a-crash.yaml")), {"shop crashed"},
                 {"NOT_ENOUGH_REPLICAS"});
    expect_facts(opening_of(sample("controller-paused-meanwhile.yaml")), {"__transaction_state/1"},
                 {"controller-1"});
    expect_facts(opening_of(sample("batch-is-large-at-once.yaml")), {"segment"}, {"had grown"});
    expect_facts(opening_of(sample("pause-and-crash-at-once.yaml")), {"billing crashed"},
                 {"a pause", "paused"});
    expect_facts(opening_of(sample("restart-ends-a-stall.yaml")), {"fault 1", "fault 2"},
                 {"fault 0"});
    expect_facts(opening_of(sample("hold-ends-during-a-pause.yaml")), {"fault 7"}, {"fault 2"});
    expect_facts(opening_of(sample("deletion-during-a-hold.yaml")), {"Produce responses"},
                 {"deleted"});
}

TEST_F(Explain, finds_the_deciding_one_of_similar_events) {
    const Output twice = run_brokerscope(
        "explain " + source_path("tests/inputs/files/explain/controller-activated-twice.yaml") +
            " --json",
        folder_.path());
    expect_facts(twice.text, {"activation of a controller at 12.9 s"});
    expect_facts(opening_of(sample("former-leader-commits-its-write.yaml")), {"shop/1 (offset 0)"},
                 {"web/1"});
    expect_facts(opening_of(sample("two-elections-before-a-rejection.yaml")), {"fault 2"},
                 {"fault 4"});
    expect_facts(opening_of(sample("commit-waits-for-fencing.yaml")), {"had not fenced broker-3"},
                 {"registered"});
}

TEST_F(Explain, tells_causes_that_have_no_event_of_their_own) {
    expect_facts(opening_of(sample("abort-cannot-be-stored.yaml")),
                 {"outlasted transaction.timeout.ms"});
    expect_facts(opening_of(sample("inputs-race-upstream.yaml")), {"different producers"});
    expect_facts(opening_of(sample("pause-during-a-delayed-sync.yaml")), {"SyncGroup message"});
    expect_facts(opening_of(sample("assignment-waits-for-a-heartbeat.yaml")),
                 {"group.consumer.heartbeat.interval.ms=5000"});
}

TEST_F(Explain, a_fix_is_no_guarantee_if_the_verdict_gives_none) {
    expect_facts(sample("producer-may-never-restart.yaml"),
                 {"on.restart: resend", "no guarantee for other runs"},
                 {"guarantees it", "makes that a guarantee"});
}

TEST_F(Explain, a_fix_is_a_configuration_that_librdkafka_accepts) {
    const std::string text = written(R"(
cluster: {topics: {orders: {}}}
clients:
  shop:
    profile: librdkafka-2.0
    producer: {transactional.id: shop-tx, delivery.timeout.ms: 2000}
    send: {topic: orders, count: 10, every: 500ms, start: 1s, transaction: {records: 10}}
faults:
  - {at: 2s, do: {isolate: shop}, for: 5s}
)",
                                     "--check failed");
    expect_facts(opening_of(text), {"delivery.timeout.ms=120000", "transaction.timeout.ms=120000"});
}

TEST_F(Explain, tells_the_wait_behind_a_more_visible_one) {
    expect_facts(opening_of(sample("lost-lookup-then-standstill.yaml")), {"ListOffsets message"},
                 {"paused"});
    expect_facts(opening_of(sample("rack-replica-is-cut-off.yaml")), {"from the follower broker-2"},
                 {"busy"});
    expect_facts(opening_of(sample("leader-down-while-joining.yaml")), {"remained the leader"},
                 {"rebalance"});
    expect_facts(opening_of(sample("request-to-a-dead-machine.yaml")), {"cause is fault 1"},
                 {"fault 0"});
}

TEST_F(Explain, claims_no_more_than_the_reruns_show) {
    expect_facts(opening_of(sample("crash-adds-few-skips.yaml")), {"This case comes from fault 0"},
                 {"main cause"});
    expect_facts(opening_of(sample("second-set-has-the-case.yaml")), {"cause is fault 2"});
    expect_facts(opening_of(sample("election-makes-the-stale-leader.yaml")), {"fault 5"});
    expect_facts(opening_of(sample("other-fault-hits-another-record.yaml")), {"fault 0"},
                 {"either"});
    expect_facts(opening_of(sample("retry-before-a-rollback.yaml")), {"rolled back"}, {"rejected"});
    expect_facts(opening_of(sample("partitioner-is-bypassed.yaml")), {"explicitly", "A rerun with"},
                 {"ignores keys"});
}

TEST_F(Explain, tells_the_delivery_and_the_wait_that_did_the_harm) {
    expect_facts(opening_of(sample("first-poll-comes-to-nothing.yaml")), {"asked to abort"},
                 {"exceeded"});
    expect_facts(opening_of(sample("topic-goes-after-an-abort.yaml")), {"web asked to abort"},
                 {"deleted"});
    expect_facts(opening_of(sample("fetch-to-a-dead-machine.yaml")), {"cause is fault 1"},
                 {"election"});
    expect_facts(opening_of(sample("cut-times-out-a-transaction.yaml")), {"fault 3"});
    expect_facts(opening_of(sample("redelivery-has-two-ways.yaml")), {"pipeline crashed"});
}

TEST_F(Explain, a_timeout_that_outlasts_the_rerun_is_no_fix) {
    expect_facts(opening_of(sample("long-session-only-postpones.yaml")), {"pipeline crashed"},
                 {"session.timeout.ms=300000 for pipeline prevents"});
}

TEST_F(Explain, names_the_fault_without_which_the_steps_differ) {
    expect_facts(opening_of(sample("crash-among-other-redeliveries.yaml")), {"came from fault 2"},
                 {"fault 1"});
    expect_facts(opening_of(sample("retry-after-delayed-metadata.yaml")), {"fault 3 (a hold"},
                 {"fault 0", "fault 1"});
}

TEST_F(Explain, a_fault_that_changes_only_the_steps_is_no_cause) {
    expect_facts(opening_of(sample("late-election-after-the-loss.yaml")), {"fault 1"}, {"fault 0"});
    expect_facts(opening_of(sample("transaction-times-out-anyway.yaml")),
                 {"transaction.timeout.ms, so"}, {"came from fault 0"});
}

TEST_F(Explain, a_retry_undoes_the_deletion_of_its_record) {
    expect_facts(opening_of(sample("retry-into-the-new-topic.yaml")),
                 {"auto.offset.reset=latest started it"}, {"deleted with its topic"});
}

TEST_F(Explain, the_findings_count_each_violation_once) {
    expect_facts(sample("ghosts-with-and-without-a-record.yaml"),
                 {"ghost-effect: 3 (shop)", "ghost-effect: 1 (shop, topic orders)"});
}

TEST_F(Explain, two_owners_of_two_partitions_are_no_handover) {
    expect_facts(sample("duplicates-in-two-partitions.yaml --check dup-effect"), {"app/59"},
                 {"the partition had moved"});
}

TEST_F(Explain, a_check_that_retention_left_unjudged_gets_a_fix) {
    expect_facts(opening_of(sample("deleted-before-the-first-poll.yaml")),
                 {"was not judged", "retention.ms=-1"});
}

TEST_F(Explain, a_record_is_not_deleted_while_its_duplicate_remains) {
    expect_facts(opening_of(sample("deletion-spares-the-duplicate.yaml")),
                 {"No fault was needed", "auto.offset.reset=latest started it"}, {"DeleteRecords"});
}

TEST_F(Explain, a_producer_that_is_blocked_between_sends_has_a_stall) {
    for (const std::string change :
         {"", "--set clients.shop.send.key=one",
          "--set 'clients.shop.database={orders: {write: outbox}}'",
          "--set 'clients.shop.producer={transactional.id: t}' "
          "--set 'clients.shop.send.transaction={records: 2}' --set 'faults=[{when: "
          "{message.sent: {api: EndTxn, kind: response}}, do: {delay: {by: 21s}}}]'"}) {
        const Output output = run_brokerscope(
            "explain " + source_path("tests/inputs/files/explain/send-blocks-without-a-key.yaml") +
                " --check stall " + change,
            folder_.path());
        expect_facts(output.text, {"no acknowledgment on orders/0 for 19.", "(from 4.00 s)"});
        expect_facts(words_of(output.text), {"The cause is fault 0"});
    }
}

TEST_F(Explain, a_slow_outbox_relay_does_not_hide_an_outage) {
    expect_facts(
        sample("send-blocks-without-a-key.yaml --check stall "
               "--set 'clients.shop.database={orders: {write: outbox, relay.every: 2500ms}}'"),
        {"The cause is fault 0"});
}

}  // namespace
}  // namespace brokerscope::test
