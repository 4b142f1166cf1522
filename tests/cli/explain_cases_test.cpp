// Random scenarios in which several faults and settings interact, and what `explain` must say.

#include "tests/cli/explain_fixture.h"

namespace brokerscope::test {
namespace {

TEST_F(Explain, a_fault_that_only_shifts_the_timing_is_no_cause) {
    expect_facts(sample("reassignment-shifts-the-timing.yaml"),
                 {"may only have changed the timing"}, {"independently"});
}

TEST_F(Explain, the_case_that_is_told_fits_the_faults_that_are_named) {
    expect_facts(sample("most-skipped-after-a-crash.yaml"), {"but no offset was stored"});
    expect_facts(sample("two-different-losses.yaml"), {"This case comes from fault 1"});
    expect_facts(sample("either-cut-will-do.yaml"), {"together with either fault 0"});
}

TEST_F(Explain, a_wait_is_told_even_if_another_fault_would_have_done_the_same) {
    expect_facts(sample("leader-crashes-after-follower.yaml"), {"broker-3 was unavailable"});
    expect_facts(sample("isolated-leader-crashes.yaml"), {"had not fenced broker-3"});
}

TEST_F(Explain, a_wait_names_the_setting_that_limits_it) {
    expect_facts(sample("coordinator-without-power.yaml"),
                 {"was trying to connect to broker-3", "socket.connection.setup.timeout.ms=1000"});
    expect_facts(sample("state-log-below-minimum.yaml"), {"transaction.state.log.min.isr=2"});
    expect_facts(sample("restarts-extend-the-first-rebalance.yaml"), {"for more members to join"},
                 {"stayed in the group"});
}

TEST_F(Explain, a_reordering_says_which_request_was_written) {
    expect_facts(sample("abandoned-request-written-late.yaml"),
                 {"a request that its producer had given up"});
    expect_facts(sample("retries-in-reverse-order.yaml"), {"a retry of shop/21 was written first"},
                 {"newer connection"});
    expect_facts(sample("inputs-in-two-partitions.yaml"), {"because the partitioner ignores keys"},
                 {"without transactions"});
}

TEST_F(Explain, a_failed_send_has_its_own_reason) {
    expect_facts(sample("coordinator-cannot-verify.yaml"),
                 {"transaction of app needed a coordinator"}, {"was smaller than"});
    expect_facts(sample("discarded-with-its-transaction.yaml"),
                 {"because its transaction had failed"});
    expect_facts(sample("recreated-with-one-partition.yaml"),
                 {"needed partition 1 of topic orders"}, {"Helps in part: with max.block.ms"});
}

TEST_F(Explain, a_coordinator_can_lose_its_state) {
    expect_facts(sample("transaction-state-lost.yaml"),
                 {"__transaction_state/0 had lost its records"});
    expect_facts(sample("group-state-lost.yaml"), {"__consumer_offsets/1 had lost its records"});
}

TEST_F(Explain, a_transaction_is_not_mistaken_for_another) {
    expect_facts(sample("transactions-renumbered.yaml"), {"part of transaction 2"},
                 {"transaction 2 is committed"});
    expect_facts(sample("late-marker-is-harmless.yaml"), {"not isolated"}, {"rejected the marker"});
}

TEST_F(Explain, what_harms_nobody_is_no_finding) {
    expect_facts(sample("partition-without-a-consumer.yaml"), {"Nothing went wrong"});
    expect_facts(sample("open-in-a-deleted-topic.yaml"), {"failed: app"}, {"hung-txn"});
    expect_facts(sample("only-the-response-waits.yaml"), {"shop was paused"},
                 {"committed no record"});
}

TEST_F(Explain, a_finding_is_listed_with_the_reason_that_applies) {
    expect_facts(sample("outbox-filled-again.yaml"), {"resends records after a restart"},
                 {"outbox relay resends"});
    expect_facts(sample("rolled-back-and-compacted.yaml"), {"but its row is not in the database"},
                 {"committed the database row"});
    expect_facts(sample("inbox-entry-expired.yaml"), {"deduplication table had expired"});
}

TEST_F(Explain, a_change_is_reported_as_it_was_measured) {
    expect_facts(sample("parking-is-no-progress.yaml"), {"on.error: park-key"},
                 {"with on.error: park-key"});
    expect_facts(sample("shorter-timeout-moves-the-stall.yaml"), {"still has long waits"});
    expect_facts(sample("skipped-records-arrive-late.yaml"), {"over more polled records"});
    expect_facts(sample("idempotence-spares-resends.yaml"),
                 {"enable.idempotence=true for shop prevents it"});
    expect_facts(sample("transaction-left-open.yaml"), {"end: commit for app prevents it"});
}

TEST_F(Explain, logs_and_metrics_are_those_of_the_node_in_question) {
    expect_facts(sample("exits-while-connecting.yaml"), {"would log"}, {"setup timeout"});
    expect_facts(sample("consumer-protocol-logger.yaml"), {"internals.CommitRequestManager)"});
    expect_facts(sample("transactional-log-prefix.yaml"),
                 {"clientId=shop, transactionalId=shop-tx]"});
    expect_facts(sample("offsets-topic-below-minimum.yaml"),
                 {"broker-2 UnderMinIsrPartitionCount 0 → 7"});
    expect_facts(sample("librdkafka-expires-a-record.yaml"), {"does not use the Java client"},
                 {"TimeoutException"});
}

TEST_F(Explain, a_fault_that_hit_nothing_or_came_too_late_is_no_cause) {
    expect_facts(sample("burst-after-a-pause.yaml"), {"is fault 2", "had no result yet"},
                 {"fault 0 ("});
    expect_facts(sample("skipped-before-the-deletion.yaml"), {"No fault was needed"},
                 {"was deleted with its topic"});
    expect_facts(
        sample("second-cause-comes-later.yaml"),
        {"With isolation.level=read_uncommitted", "it happens without any fault, so fault 2"},
        {"independently", "is fault 4"});
    expect_facts(sample("fault-only-delays-the-retry.yaml"), {"This case comes from fault 3"});
}

TEST_F(Explain, a_producer_waits_for_what_blocks_its_own_request) {
    expect_facts(sample("no-producer-id.yaml"), {"could not get the producer ID"});
    expect_facts(sample("only-broker-without-power.yaml"), {"the only replica of orders/1"},
                 {"write the markers"});
    expect_facts(sample("leader-cut-off-from-coordinator.yaml"),
                 {"between broker-1 and broker-2 was blocked"},
                 {"still in the ISR of __transaction_state"});
    expect_facts(sample("split-never-fits.yaml"), {"Splitting did not get the batch below"},
                 {"no longer fit"});
}

TEST_F(Explain, a_late_consumer_is_explained_from_its_start) {
    expect_facts(sample("coordinator-lookup-delayed.yaml"), {"FindCoordinator responses"});
    expect_facts(sample("deleted-during-the-first-rebalance.yaml"), {"for more members to join"});
}

TEST_F(Explain, a_loss_is_told_as_it_happened) {
    expect_facts(sample("power-loss-after-a-wipe.yaml"),
                 {"and fault 3 (a power loss on broker-2 at T), with fault 2", ": shop counted"});
    expect_facts(sample("recreated-with-one-replica.yaml"),
                 {"replication factor: 1", "default.replication.factor=2"});
    expect_facts(sample("fsynced-write-lost.yaml"), {"torn-txn"}, {"not fsynced"});
    expect_facts(sample("marker-of-another-record.yaml"), {"shop/1"},
                 {"offset 1 of orders/0 commits shop/1"});
}

TEST_F(Explain, of_several_obstacles_at_once_the_longest_is_the_reason) {
    expect_facts(sample("producer-id-outlasts-the-election.yaml"),
                 {"T): for at least T, shop could not get the producer ID"});
    expect_facts(sample("open-transaction-outlasts-an-outage.yaml"),
                 {"The cause is fault 0", "request.timeout.ms=2000 for shop"});
    expect_facts(sample("busy-with-other-partitions.yaml"),
                 {"Without faults, the longest such stall"}, {"independently"});
}

TEST_F(Explain, the_fault_that_acted_comes_before_one_that_could_have) {
    expect_facts(sample("delay-would-skip-records-too.yaml"), {"comes from fault 2"},
                 {"independently"});
    expect_facts(sample("leader-stale-by-an-earlier-hold.yaml"),
                 {"were blocked or delayed (fault 8)"});
    expect_facts(sample("misdirected-write-then-power-loss.yaml"), {"The cause is fault 0"},
                 {"changed the timing"});
}

TEST_F(Explain, a_consumer_is_harmed_by_its_own_steps) {
    expect_facts(sample("rewind-after-a-scripted-abort.yaml"),
                 {"after aborting transaction 3 (as the scenario specifies)"});
    expect_facts(sample("deleted-after-the-poll.yaml"), {"librdkafka stores an offset"},
                 {"DeleteRecords request deleted"});
    expect_facts(sample("hashes-differ-despite-a-fixed-partition.yaml"), {"hash keys differently"},
                 {"because a producer chooses"});
}

TEST_F(Explain, a_consumer_asks_for_metadata_about_an_unknown_read_replica) {
    expect_facts(sample("read-replica-unknown.yaml"),
                 {"auto.offset.reset=earliest for mailer prevents it"}, {"for 282 s"});
}

TEST_F(Explain, a_rejected_offset_reset_excuses_nothing) {
    expect_facts(sample("reset-rejected.yaml"), {"auto.offset.reset is not earliest"},
                 {"an offset reset skips"});
    expect_facts(sample("reset-rejected-never-commits.yaml"), {"commit: never"},
                 {"offsets are reset to earlier"});
}

TEST_F(Explain, a_change_that_was_only_lucky_is_no_guarantee_and_no_fix) {
    expect_facts(sample("segment-size-moves-the-crash.yaml"),
                 {"no guarantee for other runs: a producer that crashes"});
    expect_facts(sample("earliest-in-a-deleted-topic.yaml"), {"a topic is deleted"},
                 {"guarantees it"});
    expect_facts(sample("first-send-waits-for-metadata.yaml"), {"stall: shop"},
                 {"=500 for the cluster prevents it"});
}

TEST_F(Explain, a_stall_is_followed_to_what_ended_it) {
    expect_facts(sample("assignment-never-arrives.yaml"), {"SyncGroup traffic"},
                 {"unresponsive member"});
    expect_facts(sample("high-watermark-stuck.yaml"), {"high watermark of", "did not advance"});
    expect_facts(sample("marker-request-lost-with-power.yaml"),
                 {"response to its WriteTxnMarkers request"});
    expect_facts(sample("stalls-while-deleted.yaml"), {"did not exist for"});
}

TEST_F(Explain, a_stop_is_not_blamed_on_what_the_client_recovered_from) {
    expect_facts(sample("fenced-after-state-loss.yaml"), {"became the coordinator"},
                 {"T): transaction 1"});
}

TEST_F(Explain, a_duplicate_is_explained_by_what_came_before_it) {
    expect_facts(sample("aborted-record-read-twice.yaml"), {"billing crashed"},
                 {"whether or not its transaction"});
    expect_facts(sample("retry-never-sent.yaml"), {"dup-log"}, {"although it was already written"});
    expect_facts(sample("both-copies-deleted.yaml"),
                 {"was written more than once, at offsets 0 and 84"});
    expect_facts(sample("parked-record-holds-the-commit.yaml"),
                 {"waited for a retry (on.error: park-key)"});
}

TEST_F(Explain, a_wait_for_the_controller_says_what_it_had_to_do) {
    expect_facts(sample("elected-at-the-periodic-check.yaml"),
                 {"retries elections only periodically"}, {"needed fault 3"});
    expect_facts(sample("majority-without-a-leader.yaml"), {"a majority but no active leader"});
    expect_facts(sample("restart-within-the-session.yaml"),
                 {"needs its previous session to expire", "broker.session.timeout.ms=2000"});
}

TEST_F(Explain, another_set_of_faults_is_no_cause_if_it_spares_the_record) {
    expect_facts(sample("other-set-loses-other-records.yaml"), {"fault 0"},
                 {"together with either"});
    expect_facts(sample("cut-fills-the-requests-in-flight.yaml"),
                 {"it came from fault 1", ", with fault 0"});
}

TEST_F(Explain, an_abort_is_told_with_its_reason) {
    expect_facts(sample("aborts-after-a-rebalance.yaml"),
                 {"(it had failed with ILLEGAL_GENERATION)"});
    expect_facts(sample("sends-into-an-aborted-transaction.yaml"),
                 {"outlasted transaction.timeout.ms"});
}

TEST_F(Explain, a_consumer_waits_for_its_own_broker_and_its_own_timeout) {
    expect_facts(sample("follower-lacks-the-high-watermark.yaml"), {"from the follower broker-3"});
    expect_facts(sample("removed-by-the-rebalance-timeout.yaml"),
                 {"(max.poll.interval.ms=5000, fault 0)"});
    expect_facts(sample("second-power-loss-changes-nothing.yaml"), {"The cause is fault 1"});
    expect_facts(sample("deleted-whatever-was-committed.yaml"), {"etention deleted shop/10"},
                 {"no offset was stored"});
}

TEST_F(Explain, a_request_that_was_given_up_still_has_an_outcome) {
    expect_facts(sample("rejected-after-the-timeout.yaml"), {"with MESSAGE_TOO_LARGE"});
    expect_facts(sample("written-after-the-timeout.yaml"),
                 {"commits a row only after an acknowledgment"});
}

TEST_F(Explain, a_fault_that_only_adds_other_cases_is_not_in_the_summary) {
    expect_facts(sample("power-loss-moves-the-trigger.yaml"), {"cause is fault 1"},
                 {"cause is fault 0"});
}

TEST_F(Explain, a_compacted_record_is_not_replicated) {
    expect_facts(sample("empty-batch-replicated.yaml"), {"Compaction removes shop/75"},
                 {"broker-2 replicates shop/75 (offset 83)"});
}

TEST_F(Explain, NamesOnlyTheFaultsThatItsStoryShows) {
    expect_facts(sample("scaling-changes-which-pages-survive.yaml"), {"The main cause is fault 4"},
                 {"The cause is fault 0"});
    expect_facts(sample("controller-is-down-during-a-wait.yaml"), {"The cause is fault 0"},
                 {"it came from"});
    expect_facts(sample("two-followers-miss-an-election.yaml"),
                 {"at T): the leader waited at least T for broker-2"});
}

TEST_F(Explain, DescribesThisCaseAndNoOther) {
    expect_facts(sample("pair-is-in-order-without-faults.yaml"),
                 {"Such cases also occur without any fault"}, {"No fault was needed"});
    expect_facts(sample("database-blocks-the-producer.yaml"),
                 {"rows to its database", "write: queue-first"});
    expect_facts(sample("key-in-an-explicit-partition.yaml"),
                 {"both partitions because a producer chooses partitions explicitly"});
    expect_facts(sample("stall-with-two-phases.yaml"), {"; the ISR of orders/2 was too small"});
}

TEST_F(Explain, FollowsATransactionToTheRequestThatHeldItUp) {
    expect_facts(sample("commit-goes-to-a-former-coordinator.yaml"),
                 {"waiting for EndTxn responses from broker-3"});
    expect_facts(sample("isolated-producer-needs-no-coordinator.yaml"), {"the isolation of shop"},
                 {"needed a coordinator"});
    expect_facts(sample("id-expires-after-an-aborted-read.yaml"), {"read_uncommitted"},
                 {"had expired the idle"});
}

TEST_F(Explain, LeavesOutWhatDidNotDecide) {
    expect_facts(sample("shutdown-among-four-other-faults.yaml"), {"The main cause is fault 0"},
                 {"This case comes from"});
    expect_facts(sample("faults-add-unread-records.yaml"),
                 {"More records are affected because of fault 0"});
    expect_facts(sample("workers-reorder-a-retried-batch.yaml"), {"different workers"},
                 {"rejected shop/26"});
}

TEST_F(Explain, JudgesAFixByAllThatItConcerns) {
    expect_facts(sample("upstream-commits-outside-its-transaction.yaml"),
                 {"no guarantee for other runs: the offsets are not committed in the transaction"});
    expect_facts(sample("another-instance-does-the-work.yaml"),
                 {"max.poll.interval.ms=300000 for pipeline prevents it"});
    expect_facts(sample("producer-stalls-in-two-topics.yaml"),
                 {"replication.factor=3 for topic mails"});
}

TEST_F(Explain, ARestartDoesNotLoseADroppedResponse) {
    expect_facts(sample("crash-after-a-dropped-response.yaml"),
                 {"waiting for ListOffsets responses"}, {"did not see its connection close"});
}

TEST_F(Explain, FollowsAReplicaThroughItsEpochs) {
    expect_facts(sample("follower-misses-two-elections.yaml"),
                 {"for broker-4, which was still in the ISR"});
    expect_facts(sample("removed-replica-is-no-obstacle.yaml"), {"was too small"},
                 {"broker-1 had not learned"});
    expect_facts(sample("idle-fetch-delays-the-high-watermark.yaml"), {"was retried"},
                 {"did not advance"});
    expect_facts(sample("majority-is-lost-in-two-ways.yaml"),
                 {"; the controller quorum had no majority"});
}

TEST_F(Explain, FollowsASendToItsRealEnd) {
    expect_facts(sample("fsync-fails-after-the-append.yaml"), {"writes shop/1"},
                 {"shop/1 cannot be read"});
    expect_facts(sample("send-blocks-during-a-registration.yaml"),
                 {"to be registered and unfenced"});
    expect_facts(sample("send-fails-after-a-restart.yaml"),
                 {"retries=2147483647 for shop prevents it"}, {"shop was down"});
    expect_facts(sample("another-batch-fails-the-transaction.yaml"),
                 {"A batch of that transaction, for"});
    expect_facts(sample("extra-records-only-renumber.yaml"), {"became the leader without"},
                 {"This case comes from"});
    expect_facts(sample("skip-before-the-blamed-crash.yaml"),
                 {"billing crashed; the group had been", "also occur without faults"},
                 {"it came from"});
}

TEST_F(Explain, NamesWhatHeldUpAConsumer) {
    expect_facts(sample("member-pauses-before-it-syncs.yaml"), {"billing was paused for"});
    expect_facts(sample("retries-block-another-partition.yaml"), {"kept failing on offset"});
    expect_facts(sample("shutdown-behind-a-held-response.yaml"), {"ListOffsets traffic"},
                 {"it came from"});
    expect_facts(sample("heartbeats-go-to-a-former-coordinator.yaml"),
                 {"had become the group's coordinator"});
    expect_facts(sample("two-instances-assign-one-partition.yaml"), {"assigned manually"});
}

TEST_F(Explain, SaysWhyATransactionFailed) {
    expect_facts(sample("commit-waits-for-a-crashed-coordinator.yaml"), {"needed a coordinator"},
                 {"had not learned that orders/3"});
    expect_facts(sample("last-retry-fails-the-transaction.yaml"), {"had no retries left"},
                 {"was discarded"});
    expect_facts(sample("poll-outlasts-the-transaction.yaml"), {"still adding records"},
                 {"did not advance"});
    expect_facts(sample("input-expires-before-the-retry.yaml"), {"input was deleted from its log"});
    expect_facts(sample("unreadable-rerun-hides-a-duplicate.yaml"), {"dup-log"},
                 {"It needed fault 4"});
}

TEST_F(Explain, TestsTheFaultsOfTheCaseThatItTells) {
    expect_facts(sample("other-records-are-skipped-without-faults.yaml"),
                 {"coordinator, broker-2, was unavailable", "(fault 4)"});
    expect_facts(sample("other-faults-lose-other-records.yaml"), {"fault 1 (a leader election"});
    expect_facts(sample("faults-only-trigger-the-crash.yaml"), {"The main cause is fault 4"});
    expect_facts(sample("outage-after-the-last-write.yaml"), {"OffsetFetch"},
                 {"had no leader for"});
    expect_facts(sample("connection-hangs-past-the-election.yaml"), {"which expired only at"});
    expect_facts(sample("new-coordinator-repeats-a-commit.yaml"), {"1 of 87 such cases"});
    expect_facts(sample("skipped-record-with-an-early-commit.yaml"),
                 {"a consumer skips records that fail"});
}

TEST_F(Explain, LooksPastWhatOnlyHappenedMeanwhile) {
    expect_facts(sample("retention-hides-a-skip-in-reruns.yaml"), {"auto.offset.reset=latest"},
                 {"This case comes from"});
    expect_facts(sample("crash-of-a-broker-that-is-down.yaml"), {"its session had timed out"},
                 {"fault 3 (a crash"});
    expect_facts(sample("isolation-only-prolongs-the-run.yaml"), {"The cause is fault 2"},
                 {"the isolation of shop"});
    expect_facts(sample("unregistered-follower-replicates.yaml"), {"for broker-2"},
                 {"for broker-3, which"});
    expect_facts(sample("no-leader-during-a-shutdown.yaml"), {"broker-3"}, {"retries elections"});
    expect_facts(sample("sink-blocks-the-consumer.yaml"), {"fsyncs of its own database"});
    expect_facts(sample("commit-looks-for-a-coordinator.yaml"), {"synchronous offset commit"});
    expect_facts(sample("paused-member-never-reads-its-assignment.yaml"), {"was paused"},
                 {"waiting for SyncGroup"});
    expect_facts(sample("application-never-ends-its-transaction.yaml"), {"had not asked to commit"},
                 {"still adding"});
}

TEST_F(Explain, TellsWhatStillHeldAtTheEnd) {
    expect_facts(sample("busy-consumer-cannot-connect.yaml"), {"trying to connect to broker-1"},
                 {"No fault was needed"});
    expect_facts(sample("deleted-behind-an-open-transaction.yaml"), {"past an open transaction"},
                 {"for more members to join"});
    expect_facts(sample("longer-timeout-changes-the-error.yaml"),
                 {"more sends fail with other errors"}, {"48 instead of"});
    expect_facts(sample("crash-long-after-the-loss.yaml"), {"The cause is fault 3"});
    expect_facts(sample("one-fault-only-masks-another.yaml"),
                 {"This case comes from fault 1 (a crash of broker-3 at T):"});
    expect_facts(sample("both-replicas-lose-their-page-cache.yaml"),
                 {"): broker-2 became the leader after it had lost"});
}

TEST_F(Explain, a_wait_is_blamed_on_the_fault_that_started_it) {
    expect_facts(sample("restart-on-a-stalled-disk.yaml"), {"The cause is fault 0"},
                 {"to be registered"});
    expect_facts(sample("member-crashes-twice.yaml"), {"session.timeout.ms=45000, fault 0"});
    expect_facts(sample("commit-behind-a-metadata-request.yaml"), {"waiting for EndTxn responses"});
    expect_facts(sample("transaction-waits-for-produce.yaml"), {"waiting for Produce responses"},
                 {"needed a coordinator"});
}

TEST_F(Explain, a_fault_that_only_prolongs_the_run_or_changes_the_error_is_no_cause) {
    expect_facts(sample("crash-keeps-the-run-going.yaml"), {"cuts another fault short"},
                 {"It needed fault 1"});
    expect_facts(sample("too-large-with-or-without-faults.yaml"), {"only changed the error"});
}

TEST_F(Explain, a_recreated_topic_has_offsets_of_its_own) {
    expect_facts(sample("order-across-a-deletion.yaml"), {"from the new log"}, {"ahead of"});
    expect_facts(sample("written-behind-a-busy-consumer.yaml"), {"already at offset"},
                 {"was busy"});
    expect_facts(sample("failure-in-a-revoked-partition.yaml"), {"Nothing went wrong"});
}

TEST_F(Explain, the_reason_is_what_the_node_itself_did) {
    expect_facts(sample("commit-before-fails.yaml"),
                 {"processes nothing that it has not committed"});
    expect_facts(sample("poll-after-leaving.yaml"), {"on its old assignment"}, {"had assigned"});
    expect_facts(sample("verification-fails-with-a-small-isr.yaml"), {"needed a coordinator"},
                 {"because the ISR ("});
    expect_facts(sample("deleted-and-then-aborted.yaml"),
                 {"No fault was needed: shop had not asked to commit"});
}

TEST_F(Explain, a_partial_fix_names_its_cost) {
    expect_facts(sample("shorter-stall-by-giving-up.yaml"),
                 {"(the number of failed sends rises from 0"});
}

TEST_F(Explain, nothing_after_the_harm_or_long_repaired_is_a_reason) {
    expect_facts(sample("lost-in-the-buffer-before-the-abort.yaml"),
                 {"still in the producer's buffer, web lost power. A rerun"});
    expect_facts(sample("offsets-deleted-after-the-skip.yaml"),
                 {"past shop/1 (offset 0). A rerun"});
    expect_facts(sample("committed-again-after-a-deletion.yaml"),
                 {"in this case, the commit of offset 42"});
    expect_facts(sample("leader-corrupted-after-replication.yaml"), {"does not repair"},
                 {"when it was only on"});
}

TEST_F(Explain, a_stop_is_told_through_its_fatal_error) {
    expect_facts(sample("fenced-whatever-the-policy.yaml"), {"outlasted transaction.timeout.ms"},
                 {"because it stops when"});
    expect_facts(sample("former-coordinator-rejects-commit.yaml"),
                 {"had replaced it as the coordinator"});
}

TEST_F(Explain, the_summary_has_each_step_of_the_mechanism) {
    expect_facts(sample("pause-outlasts-the-session.yaml"), {"the pause outlasted its session"});
    expect_facts(sample("connecting-to-a-former-leader.yaml"), {"at T): payments/3 had no leader"});
    expect_facts(sample("one-long-transaction.yaml"), {"; shop kept its transaction open"},
                 {"No fault was needed"});
}

TEST_F(Explain, a_rerun_confirms_the_faults_that_the_story_suggests) {
    expect_facts(sample("first-power-loss-changes-a-draw.yaml"), {"The cause is fault 1"});
    expect_facts(sample("isolation-moves-the-first-rebalance.yaml"), {"The cause is fault 2"});
    expect_facts(sample("power-loss-on-a-crashed-broker.yaml"),
                 {"The cause is fault 1", ", with fault 0"});
    expect_facts(sample("committed-and-wiped-everywhere.yaml"), {"perhaps only by changing"},
                 {"configuration that mattered: acks"});
}

TEST_F(Explain, a_parked_record_holds_back_the_commit_but_not_the_worker) {
    expect_facts(sample("parked-during-a-rebalance.yaml"),
                 {"so its offset was not committed", "after billing-2 joined"});
    expect_facts(sample("busy-while-a-record-is-parked.yaml"), {"was busy processing"},
                 {"No fault was needed: billing-1 kept failing"});
}

TEST_F(Explain, a_timeout_is_told_with_its_reason) {
    expect_facts(sample("no-row-after-a-slow-commit.yaml"), {"the leader waited"});
    expect_facts(sample("fsyncs-outlast-the-session.yaml"), {"sent no heartbeats"});
    expect_facts(sample("expired-without-a-failed-attempt.yaml"), {"delivery.timeout.ms"},
                 {"no retries left"});
}

TEST_F(Explain, a_hanging_transaction_is_told_through_what_its_coordinator_lacks) {
    expect_facts(sample("abort-marker-for-a-dead-replica.yaml"), {"to write the markers"},
                 {"web/201"});
}

TEST_F(Explain, a_fault_outside_the_story_is_not_called_its_cause) {
    expect_facts(sample("lost-metadata-shifts-retention.yaml --seed 1"),
                 {"it happens without any fault"});
    expect_facts(sample("crash-exposes-a-failing-record.yaml"), {"What led to this is fault 0"});
    expect_facts(sample("shutdown-moves-a-pause.yaml"), {"The cause is fault 2"});
}

TEST_F(Explain, lost_state_and_a_new_topic_say_what_changed) {
    expect_facts(sample("wipe-erases-the-membership.yaml"), {"no longer knew that billing-1"});
    expect_facts(sample("recreation-moves-a-key.yaml"), {"(partitions: 1", "num.partitions=4"});
}

TEST_F(Explain, a_fact_cites_the_fault_that_led_to_it) {
    expect_facts(sample("poll-after-a-long-pause.yaml"), {"cause is fault 1"},
                 {"comes from fault 1"});
    expect_facts(sample("election-among-many-faults.yaml"), {"The cause is fault 1"},
                 {"one or more of"});
    expect_facts(sample("second-deletion-of-a-smaller-topic.yaml"), {"had been deleted (fault 3)"});
    expect_facts(sample("cuts-before-a-power-loss.yaml"), {"and fault 2 (a power loss"},
                 {", with fault 2"});
    expect_facts(sample("only-broker-halts.yaml"), {"was down for"}, {"had not fenced"});
}

TEST_F(Explain, an_error_belongs_to_its_own_request) {
    expect_facts(sample("rejected-retry-after-a-late-write.yaml"), {"dup-log"},
                 {"had written shop/144, but responded"});
    expect_facts(sample("too-large-after-a-leader-change.yaml"),
                 {"rejected app/1 with RECORD_LIST_TOO_LARGE"});
}

TEST_F(Explain, a_paused_client_and_a_stale_leader_are_their_own_reason) {
    expect_facts(sample("paused-with-a-response-waiting.yaml"), {"billing was paused"},
                 {"did not see its connection close"});
    expect_facts(sample("stale-leader-before-an-unclean-election.yaml"),
                 {"; broker-3 acknowledged shop/23"}, {"; broker-2 won an unclean"});
}

}  // namespace
}  // namespace brokerscope::test
