#pragma once
// The reasons why a check is or is not guaranteed: the values of `Promise::because`. Translations
// and advice look a reason up by these constants, so its wording can change in one place.

#include "sim/language/catalog.h"

#include <string_view>

namespace brokerscope::sim::because {

// Replication and durability.
inline constexpr std::string_view min_isr_of_one = msg("min.insync.replicas is 1").english;
inline constexpr std::string_view unclean_election_enabled = "unclean.leader.election.enable=true";
inline constexpr std::string_view one_replica = msg("the replication factor is 1").english;
inline constexpr std::string_view not_flushed =
    msg("records are acknowledged before any replica has flushed them").english;
inline constexpr std::string_view without_replication_fix =
    msg("the cluster runs without one of Kafka's replication fixes").english;
inline constexpr std::string_view unclean_election =
    msg("a fault forces an unclean leader election").english;
inline constexpr std::string_view topic_deleted = msg("a topic is deleted").english;
inline constexpr std::string_view elr_cleared =
    msg("setting min.insync.replicas cleared the ELR of a partition that had no leader").english;
inline constexpr std::string_view elr_cleared_before_loss =
    msg("setting min.insync.replicas cleared the ELR, and the last in-sync replica lost data")
        .english;
inline constexpr std::string_view last_leader_removed =
    msg("no replica is eligible to lead, and a reassignment removed the last one that was").english;
inline constexpr std::string_view registered_late =
    msg("a late request from a broker's previous process replaced its registration").english;
inline constexpr std::string_view slow_recovery =
    msg("a timeout or an interval of the brokers is too long for them to recover in ten minutes")
        .english;
inline constexpr std::string_view no_election_after_wipe =
    msg("a wiped disk left a partition without a leader, and auto.leader.rebalance.enable=false")
        .english;

// Producers.
inline constexpr std::string_view acks_zero = "acks=0";
inline constexpr std::string_view acks_one = "acks=1";
inline constexpr std::string_view no_idempotence = msg("the producer is not idempotent").english;
inline constexpr std::string_view outbox_resends = msg("the outbox relay resends records").english;
inline constexpr std::string_view no_outbox =
    msg("the row and the record are written separately").english;
inline constexpr std::string_view several_in_flight =
    msg("several requests can be in flight without idempotence").english;
inline constexpr std::string_view application_resends =
    msg("the application resends failed records").english;
inline constexpr std::string_view application_resends_after_restart =
    msg("the application resends records after a restart").english;
inline constexpr std::string_view application_ignores_failures =
    msg("the application ignores failed sends").english;
inline constexpr std::string_view crash_loses_buffer =
    msg("a producer that crashes forgets its unfinished sends and transactions").english;
inline constexpr std::string_view old_librdkafka =
    msg("librdkafka before 1.9 resets its sequence numbers").english;
inline constexpr std::string_view without_kafka_19012 =
    msg("the producers lack the fix for KAFKA-19012").english;

// Consumers and offset commits.
inline constexpr std::string_view no_group = msg("a consumer has no group").english;
inline constexpr std::string_view commits_before_processing =
    msg("offsets are committed before processing").english;
inline constexpr std::string_view commits_after_processing =
    msg("records can be processed before their offsets are committed").english;
inline constexpr std::string_view commits_stored_records =
    msg("offsets are committed when records are stored, not processed").english;
inline constexpr std::string_view no_rescan =
    msg("stored records are not rescanned after a restart").english;
inline constexpr std::string_view commits_past_unfinished =
    msg("a consumer commits past unfinished records").english;
inline constexpr std::string_view library_commits_polled =
    msg("the client library commits records as soon as they are polled").english;
inline constexpr std::string_view polls_while_workers_busy =
    msg("a consumer auto-commits while its workers have records").english;
inline constexpr std::string_view closes_with_unprocessed =
    msg("a consumer auto-commits an unprocessed record when it closes").english;
inline constexpr std::string_view continues_past_parked =
    msg("a consumer continues while failed records wait for a retry").english;
inline constexpr std::string_view skips_failed_records =
    msg("a consumer skips records that fail").english;
inline constexpr std::string_view emits_again =
    msg("a processor without transactions can emit a record twice, or out of order").english;
inline constexpr std::string_view emits_in_own_order =
    msg("a processor emits results in the order in which it processes their inputs").english;
inline constexpr std::string_view dead_letters =
    msg("failed records go to a dead-letter topic").english;
inline constexpr std::string_view rewinds_after_failed_commit =
    msg("a consumer went back after a commit that failed but was stored").english;
inline constexpr std::string_view consumer_seeks =
    msg("a consumer seeks, ignoring its group's committed offsets").english;
inline constexpr std::string_view reset_not_earliest =
    msg("auto.offset.reset is not earliest").english;
inline constexpr std::string_view offsets_reset_forward =
    msg("an offset reset skips records").english;
inline constexpr std::string_view offsets_reset_back =
    msg("offsets are reset to earlier records").english;
inline constexpr std::string_view tombstones_expire =
    msg("tombstones are removed after delete.retention.ms").english;
inline constexpr std::string_view topic_compacted =
    msg("compaction can remove records before they are read").english;
inline constexpr std::string_view manual_assignment_in_group =
    msg("several consumers with manual assignment share a group").english;
inline constexpr std::string_view reset_with_manual_assignment =
    msg("a consumer with manual assignment can overwrite reset offsets").english;

inline constexpr std::string_view commits_last_record =
    msg("the consumer commits the last processed offset, not the next one").english;
inline constexpr std::string_view inbox_expires = msg("inbox entries expire").english;
inline constexpr std::string_view without_consumer_fix =
    msg("the consumers run without one of Kafka's consumer fixes").english;

inline constexpr std::string_view effect_is_shared =
    msg("another group has the same side effect for the same records").english;
inline constexpr std::string_view reads_a_copy_too =
    msg("a group reads both a topic and a copy of its records").english;

inline constexpr std::string_view never_arrived =
    msg("the records never reached the consumer").english;

// Ordering.
inline constexpr std::string_view key_hashes_differ =
    msg("the producers' partitioners hash keys differently").english;
inline constexpr std::string_view workers_share_key =
    msg("several workers process records with the same key").english;
inline constexpr std::string_view revoked_work_finishes_late =
    msg("a consumer can still process records from a revoked partition").english;
inline constexpr std::string_view keys_in_several_topics =
    msg("a consumer reads keyed records from several topics").english;
inline constexpr std::string_view partitions_added = msg("partitions are added to a topic").english;
inline constexpr std::string_view partitioner_ignores_keys =
    msg("the partitioner ignores keys").english;
inline constexpr std::string_view partitions_chosen_manually =
    msg("a producer chooses partitions explicitly").english;
inline constexpr std::string_view order_across_producers =
    msg("the expected order spans several producers").english;
inline constexpr std::string_view several_producers = msg("there are several producers").english;
inline constexpr std::string_view several_topics = msg("there are several topics").english;
inline constexpr std::string_view several_partitions =
    msg("a topic has several partitions").english;
inline constexpr std::string_view several_workers = msg("a consumer has several workers").english;

// The end of the run.
inline constexpr std::string_view ends_unsettled =
    msg("the run ends before the cluster and clients have settled").english;
inline constexpr std::string_view endless_fault = msg("a fault never ends").english;
inline constexpr std::string_view replica_throttled =
    msg("a replication throttle still holds back a replica").english;
inline constexpr std::string_view internal_topic_unwritable =
    msg("a coordinator's internal topic needs more replicas than it can have").english;
inline constexpr std::string_view disk_filled_up = msg("a disk filled up").english;
inline constexpr std::string_view waits_too_long =
    msg("a client is configured to wait longer than the run lasts").english;
inline constexpr std::string_view producer_down =
    msg("the producer was not running at the end").english;
inline constexpr std::string_view record_rejected =
    msg("the record was rejected, and the application raised an alarm").english;
inline constexpr std::string_view no_consumer = msg("no consumer was running at the end").english;
inline constexpr std::string_view never_a_consumer = msg("the run has no consumer").english;
inline constexpr std::string_view members_differ =
    msg("members of one group share a topic, but do different work").english;
inline constexpr std::string_view concurrent_calls = msg("direct calls have no order").english;
inline constexpr std::string_view only_polls =
    msg("a consumer without `process` missed, repeated or reordered records").english;
inline constexpr std::string_view read_undecided =
    msg("a consumer read a transaction that was never decided").english;

// Why something was not judged.
inline constexpr std::string_view partition_unreadable =
    msg("a partition could not be read at the end").english;
inline constexpr std::string_view unconsumed =
    msg("records were still waiting to be consumed when the run ended").english;
inline constexpr std::string_view deposed_coordinator =
    msg("a former group coordinator was still responding at the end").english;
inline constexpr std::string_view stopped_early =
    msg("the run was stopped before it ended").english;

// Real clients.
inline constexpr std::string_view real_client_commits =
    msg("a real client can commit any offset").english;
inline constexpr std::string_view real_client_seeks =
    msg("a real client can seek to any offset").english;
inline constexpr std::string_view real_client_partitions =
    msg("a real client chooses its own partitions").english;
inline constexpr std::string_view real_client_error_handling =
    msg("a real client's error handling cannot be observed").english;
inline constexpr std::string_view real_client_processing =
    msg("a real client's processing cannot be observed").english;
inline constexpr std::string_view real_client_may_retry =
    msg("an unacknowledged record was written, and an equal record that followed may be a retry")
        .english;
inline constexpr std::string_view shared_client_id =
    msg("several producers share a client.id").english;

// Events during the run that void a guarantee.
inline constexpr std::string_view disk_broke_contract =
    msg("a disk lost or corrupted data that it had acknowledged").english;
inline constexpr std::string_view response_replaced =
    msg("a fault replaced a successful response with an error").english;
inline constexpr std::string_view committed_records_lost =
    msg("committed records were lost").english;
inline constexpr std::string_view too_many_replicas_failed =
    msg("at least min.insync.replicas replicas failed together, and one lost data").english;
inline constexpr std::string_view without_elr =
    msg("the cluster lacks KIP-966, so it elects the last in-sync replica even if that lost data")
        .english;
inline constexpr std::string_view minimum_raised =
    msg("the leader committed records before it learned of a higher min.insync.replicas").english;
inline constexpr std::string_view producer_expired =
    msg("the broker expired the producer's state (producer.id.expiration.ms)").english;
inline constexpr std::string_view producer_deleted =
    msg("the broker reloaded its log after all of the producer's batches had been deleted").english;
inline constexpr std::string_view offsets_expired =
    msg("the committed offset expired (offsets.retention.minutes)").english;
inline constexpr std::string_view database_wiped = msg("the application's disk was wiped").english;
inline constexpr std::string_view first_batch_overtaken =
    msg("a leader accepted an out-of-order first batch from an unknown producer").english;
inline constexpr std::string_view only_last_batch_known =
    msg("a restarted broker remembers only each producer's last batch").english;
inline constexpr std::string_view epoch_bump =
    msg("a producer epoch bump gave unacknowledged batches new sequence numbers").english;
inline constexpr std::string_view deleted_before_read =
    msg("records were deleted before they were consumed").english;
inline constexpr std::string_view abandoned_request =
    msg("a request that the producer had given up on was written late").english;
inline constexpr std::string_view request_from_before_crash =
    msg("a request sent before a crash was written late").english;
inline constexpr std::string_view static_member_restarted =
    msg("a static member that restarts does not notice partitions added in the meantime").english;
inline constexpr std::string_view static_member_departed =
    msg("a static member that is gone keeps its partitions until session.timeout.ms").english;
inline constexpr std::string_view member_crashed =
    msg("a member that crashed keeps its partitions until session.timeout.ms").english;
inline constexpr std::string_view downgrade_without_rebalance =
    msg("the coordinator changed before the group rebalanced after its last KIP-848 member had "
        "left")
        .english;
inline constexpr std::string_view offset_beyond_former_leader =
    msg("a committed offset without a leader epoch was out of range on a former leader").english;
inline constexpr std::string_view poll_interval_exceeded =
    msg("processing took longer than max.poll.interval.ms").english;
inline constexpr std::string_view still_busy_at_end =
    msg("applications were still busy when the run ended").english;
inline constexpr std::string_view commits_reordered =
    msg("offset commits arrived out of order").english;

// Why a guarantee holds, and the reason for checks that never have one.
inline constexpr std::string_view any_configuration = msg("holds in any configuration").english;
inline constexpr std::string_view no_setting = msg("it depends on the application").english;
inline constexpr std::string_view replicated = "acks=all, min.insync.replicas";
inline constexpr std::string_view idempotent = "enable.idempotence";
inline constexpr std::string_view starts_at_earliest = "auto.offset.reset=earliest";
inline constexpr std::string_view handles_failures = "on.failure";
inline constexpr std::string_view inbox = msg("an inbox filters out duplicates").english;
inline constexpr std::string_view outbox =
    msg("an outbox writes the row and the record together").english;
inline constexpr std::string_view log_read_in_order =
    msg("the log is durable and is read in order").english;
inline constexpr std::string_view commits_only_processed =
    msg("only processed records are committed").english;
inline constexpr std::string_view idempotent_or_one_in_flight =
    msg("idempotence, or max.in.flight.requests.per.connection=1").english;
inline constexpr std::string_view one_worker_per_key =
    msg("each key has one partition and one worker").english;
inline constexpr std::string_view single_path =
    msg("one producer, one partition, one worker").english;
inline constexpr std::string_view everything_settles =
    msg("all faults end and the run settles").english;

// Transactions.
inline constexpr std::string_view transactions =
    msg("transactions commit all their records and offsets, or none").english;
inline constexpr std::string_view read_committed = msg("isolation.level=read_committed").english;
inline constexpr std::string_view transactions_time_out =
    msg("the coordinator ends every transaction, at the latest after transaction.timeout.ms")
        .english;
inline constexpr std::string_view reads_uncommitted =
    msg("isolation.level is read_uncommitted").english;
inline constexpr std::string_view not_isolated =
    msg("Kafka's transactions are atomic, but not isolated from each other").english;
inline constexpr std::string_view old_transactions =
    msg("without transaction version 2 (KIP-890), a late request can hit the next transaction")
        .english;
inline constexpr std::string_view sequences_reused =
    msg("without transaction version 2 (KIP-890), a producer can reuse sequence numbers after an "
        "abort")
        .english;
inline constexpr std::string_view late_marker =
    msg("before Kafka 4.2 (KIP-1228), a late marker can decide the next transaction").english;
inline constexpr std::string_view unverified_append =
    msg("leaders do not verify that a transaction is open (KIP-890)").english;
inline constexpr std::string_view without_transaction_fix =
    msg("one of the fixes for transactions is taken out").english;
inline constexpr std::string_view offsets_outside =
    msg("the offsets are not committed in the transaction").english;
inline constexpr std::string_view effect_outside =
    msg("a side effect is not part of a Kafka transaction").english;
inline constexpr std::string_view no_rewind =
    msg("the application does not rewind after an abort").english;
inline constexpr std::string_view never_ends =
    msg("the application leaves a transaction open").english;
inline constexpr std::string_view behind_open_transaction =
    msg("an open transaction holds back the last stable offset or the group's offsets").english;
inline constexpr std::string_view aborted_by_hand =
    msg("a tool wrote a transaction marker").english;
inline constexpr std::string_view state_log_not_durable =
    msg("__transaction_state needs only one replica to be in sync").english;

// Share groups.
inline constexpr std::string_view share_state_lost =
    msg("an internal topic lost part of the share group's state").english;
inline constexpr std::string_view share_redelivers =
    msg("a share group delivers a record again until its acknowledgment is stored").english;
inline constexpr std::string_view share_has_no_order =
    msg("a share group does not keep records in order").english;
inline constexpr std::string_view share_accepts_unfinished =
    msg("the next poll accepts records that are still being processed").english;
inline constexpr std::string_view rejects_failed_records =
    msg("the application rejects records that fail").english;
inline constexpr std::string_view share_starts_late =
    msg("share.auto.offset.reset is not earliest").english;
inline constexpr std::string_view share_reads_uncommitted =
    msg("share.isolation.level is read_uncommitted").english;
inline constexpr std::string_view delivery_limit_reached =
    msg("a share group archives a record that reaches the delivery limit").english;

}  // namespace brokerscope::sim::because
