#pragma once
// The reasons why a check is or is not guaranteed: the values of `Promise::because`. Translations
// and advice look a reason up by these constants, so its wording can change in one place.

#include <string_view>

namespace brokerscope::sim::because {

// Replication and durability.
inline constexpr std::string_view min_isr_of_one = "min.insync.replicas is 1";
inline constexpr std::string_view too_many_disks_lost =
    "more disks can lose data than min.insync.replicas tolerates";
inline constexpr std::string_view unclean_election_enabled = "unclean.leader.election.enable=true";
inline constexpr std::string_view one_replica = "the replication factor is 1";
inline constexpr std::string_view without_replication_fix =
    "the cluster runs without one of Kafka's replication fixes";
inline constexpr std::string_view unclean_election = "a fault forces an unclean leader election";
inline constexpr std::string_view topic_deleted = "a topic is deleted";
inline constexpr std::string_view elr_cleared =
    "setting min.insync.replicas cleared the ELR of a partition that had no leader";
inline constexpr std::string_view elr_cleared_before_loss =
    "setting min.insync.replicas cleared the ELR, and the last in-sync replica lost data";
inline constexpr std::string_view last_leader_removed =
    "no replica is eligible to lead, and a reassignment removed the last one that was";
inline constexpr std::string_view registered_late =
    "a late request from a broker's previous process replaced its registration";
inline constexpr std::string_view no_election_after_wipe =
    "a wiped disk left a partition without a leader, and auto.leader.rebalance.enable=false";

// Producers.
inline constexpr std::string_view acks_zero = "acks=0";
inline constexpr std::string_view acks_one = "acks=1";
inline constexpr std::string_view no_idempotence = "the producer is not idempotent";
inline constexpr std::string_view outbox_resends = "the outbox relay resends records";
inline constexpr std::string_view no_outbox = "the row and the record are written separately";
inline constexpr std::string_view several_in_flight =
    "several requests can be in flight without idempotence";
inline constexpr std::string_view application_resends = "the application resends failed records";
inline constexpr std::string_view application_resends_after_restart =
    "the application resends records after a restart";
inline constexpr std::string_view application_ignores_failures =
    "the application ignores failed sends";
inline constexpr std::string_view crash_loses_buffer =
    "a producer that crashes forgets its unfinished sends and transactions";
inline constexpr std::string_view old_librdkafka =
    "librdkafka before 1.9 resets its sequence numbers";
inline constexpr std::string_view without_kafka_19012 =
    "the producers lack the fix for KAFKA-19012";

// Consumers and offset commits.
inline constexpr std::string_view no_group = "a consumer has no group";
inline constexpr std::string_view commits_before_processing =
    "offsets are committed before processing";
inline constexpr std::string_view commits_after_processing =
    "records can be processed before their offsets are committed";
inline constexpr std::string_view commits_stored_records =
    "offsets are committed when records are stored, not processed";
inline constexpr std::string_view no_rescan = "stored records are not rescanned after a restart";
inline constexpr std::string_view commits_past_unfinished =
    "a consumer commits past unfinished records";
inline constexpr std::string_view library_commits_polled =
    "the client library commits records as soon as they are polled";
inline constexpr std::string_view polls_while_workers_busy =
    "a consumer auto-commits while its workers have records";
inline constexpr std::string_view closes_with_unprocessed =
    "a consumer auto-commits an unprocessed record when it closes";
inline constexpr std::string_view continues_past_parked =
    "a consumer continues while failed records wait for a retry";
inline constexpr std::string_view skips_failed_records = "a consumer skips records that fail";
inline constexpr std::string_view emits_again =
    "a processor without transactions can emit a record twice, or out of order";
inline constexpr std::string_view emits_in_own_order =
    "a processor emits results in the order in which it processes their inputs";
inline constexpr std::string_view dead_letters = "failed records go to a dead-letter topic";
inline constexpr std::string_view rewinds_after_failed_commit =
    "a consumer went back after a commit that failed but was stored";
inline constexpr std::string_view consumer_seeks =
    "a consumer seeks, ignoring its group's committed offsets";
inline constexpr std::string_view reset_not_earliest = "auto.offset.reset is not earliest";
inline constexpr std::string_view offsets_reset_forward = "an offset reset skips records";
inline constexpr std::string_view offsets_reset_back = "offsets are reset to earlier records";
inline constexpr std::string_view tombstones_expire =
    "tombstones are removed after delete.retention.ms";
inline constexpr std::string_view topic_compacted =
    "compaction can remove records before they are read";
inline constexpr std::string_view manual_assignment_in_group =
    "several consumers with manual assignment share a group";
inline constexpr std::string_view reset_with_manual_assignment =
    "a consumer with manual assignment can overwrite reset offsets";

inline constexpr std::string_view commits_last_record =
    "the consumer commits the last processed offset, not the next one";
inline constexpr std::string_view inbox_expires = "inbox entries expire";
inline constexpr std::string_view without_consumer_fix =
    "the consumers run without one of Kafka's consumer fixes";

inline constexpr std::string_view effect_is_shared =
    "another group has the same side effect for the same records";
inline constexpr std::string_view reads_a_copy_too =
    "a group reads both a topic and a copy of its records";

// Ordering.
inline constexpr std::string_view key_hashes_differ =
    "the producers' partitioners hash keys differently";
inline constexpr std::string_view workers_share_key =
    "several workers process records with the same key";
inline constexpr std::string_view revoked_work_finishes_late =
    "a consumer can still process records from a revoked partition";
inline constexpr std::string_view keys_in_several_topics =
    "a consumer reads keyed records from several topics";
inline constexpr std::string_view partitions_added = "partitions are added to a topic";
inline constexpr std::string_view partitioner_ignores_keys = "the partitioner ignores keys";
inline constexpr std::string_view partitions_chosen_manually =
    "a producer chooses partitions explicitly";
inline constexpr std::string_view order_across_producers =
    "the expected order spans several producers";
inline constexpr std::string_view several_producers = "there are several producers";
inline constexpr std::string_view several_topics = "there are several topics";
inline constexpr std::string_view several_partitions = "a topic has several partitions";
inline constexpr std::string_view several_workers = "a consumer has several workers";

// The end of the run.
inline constexpr std::string_view ends_unsettled =
    "the run ends before the cluster and clients have settled";
inline constexpr std::string_view endless_fault = "a fault never ends";
inline constexpr std::string_view replica_throttled =
    "a replication throttle still holds back a replica";
inline constexpr std::string_view internal_topic_unwritable =
    "a coordinator's internal topic needs more replicas than it can have";
inline constexpr std::string_view disk_filled_up = "a disk filled up";
inline constexpr std::string_view waits_too_long =
    "a client is configured to wait longer than the run lasts";
inline constexpr std::string_view producer_down = "the producer was not running at the end";
inline constexpr std::string_view record_rejected =
    "the record was rejected, and the application raised an alarm";
inline constexpr std::string_view no_consumer = "no consumer was running at the end";
inline constexpr std::string_view never_a_consumer = "the run has no consumer";
inline constexpr std::string_view members_differ =
    "members of one group share a topic, but do different work";
inline constexpr std::string_view concurrent_calls = "direct calls have no order";
inline constexpr std::string_view only_polls =
    "a consumer without `process` missed, repeated or reordered records";
inline constexpr std::string_view unassigned =
    "no consumer is assigned to a partition that has records";
inline constexpr std::string_view read_undecided =
    "a consumer read a transaction that was never decided";

// Why something was not judged.
inline constexpr std::string_view partition_unreadable = "a partition could not be read at the end";
inline constexpr std::string_view unconsumed =
    "records were still waiting to be consumed when the run ended";
inline constexpr std::string_view deposed_coordinator =
    "a former group coordinator was still responding at the end";
inline constexpr std::string_view stopped_early = "the run was stopped before it ended";

// Real clients.
inline constexpr std::string_view real_client_commits = "a real client can commit any offset";
inline constexpr std::string_view real_client_seeks = "a real client can seek to any offset";
inline constexpr std::string_view real_client_partitions =
    "a real client chooses its own partitions";
inline constexpr std::string_view real_client_error_handling =
    "a real client's error handling cannot be observed";
inline constexpr std::string_view real_client_processing =
    "a real client's processing cannot be observed";
inline constexpr std::string_view real_client_may_retry =
    "an unacknowledged record was written, and an equal record that followed may be a retry";
inline constexpr std::string_view real_client_transactions =
    "a real client tried to use transactions, which are not supported";
inline constexpr std::string_view shared_client_id = "several producers share a client.id";

// Events during the run that void a guarantee.
inline constexpr std::string_view disk_broke_contract =
    "a disk lost or corrupted data that it had acknowledged";
inline constexpr std::string_view response_replaced =
    "a fault replaced a successful response with an error";
inline constexpr std::string_view committed_records_lost = "committed records were lost";
inline constexpr std::string_view too_many_replicas_failed =
    "at least min.insync.replicas replicas failed together, and one lost data";
inline constexpr std::string_view without_elr =
    "the cluster lacks KIP-966, so it elects the last in-sync replica even if that lost data";
inline constexpr std::string_view minimum_raised =
    "the leader committed records before it learned of a higher min.insync.replicas";
inline constexpr std::string_view producer_expired =
    "the broker expired the producer's state (producer.id.expiration.ms)";
inline constexpr std::string_view producer_deleted =
    "the broker reloaded its log after all of the producer's batches had been deleted";
inline constexpr std::string_view offsets_expired =
    "the committed offset expired (offsets.retention.minutes)";
inline constexpr std::string_view database_wiped = "the application's disk was wiped";
inline constexpr std::string_view first_batch_overtaken =
    "a leader accepted an out-of-order first batch from an unknown producer";
inline constexpr std::string_view only_last_batch_known =
    "a restarted broker remembers only each producer's last batch";
inline constexpr std::string_view epoch_bump =
    "a producer epoch bump gave unacknowledged batches new sequence numbers";
inline constexpr std::string_view deleted_before_read =
    "records were deleted before they were consumed";
inline constexpr std::string_view abandoned_request =
    "a request that the producer had given up on was written late";
inline constexpr std::string_view request_from_before_crash =
    "a request sent before a crash was written late";
inline constexpr std::string_view static_member_restarted =
    "a static member that restarts does not notice partitions added in the meantime";
inline constexpr std::string_view static_member_departed =
    "a static member that is gone keeps its partitions until session.timeout.ms";
inline constexpr std::string_view member_crashed =
    "a member that crashed keeps its partitions until session.timeout.ms";
inline constexpr std::string_view downgrade_without_rebalance =
    "the coordinator changed before the group rebalanced after its last KIP-848 member had left";
inline constexpr std::string_view offset_beyond_former_leader =
    "a committed offset without a leader epoch was out of range on a former leader";
inline constexpr std::string_view poll_interval_exceeded =
    "processing took longer than max.poll.interval.ms";
inline constexpr std::string_view still_busy_at_end =
    "applications were still busy when the run ended";
inline constexpr std::string_view commits_reordered = "offset commits arrived out of order";

// Why a guarantee holds, and the reason for checks that never have one.
inline constexpr std::string_view any_configuration = "holds in any configuration";
inline constexpr std::string_view no_setting = "it depends on the application";
inline constexpr std::string_view replicated = "acks=all, min.insync.replicas";
inline constexpr std::string_view idempotent = "enable.idempotence";
inline constexpr std::string_view starts_at_earliest = "auto.offset.reset=earliest";
inline constexpr std::string_view handles_failures = "on.failure";
inline constexpr std::string_view inbox = "an inbox filters out duplicates";
inline constexpr std::string_view outbox = "an outbox writes the row and the record together";
inline constexpr std::string_view log_read_in_order = "the log is durable and is read in order";
inline constexpr std::string_view commits_only_processed = "only processed records are committed";
inline constexpr std::string_view idempotent_or_one_in_flight =
    "idempotence, or max.in.flight.requests.per.connection=1";
inline constexpr std::string_view one_worker_per_key = "each key has one partition and one worker";
inline constexpr std::string_view single_path = "one producer, one partition, one worker";
inline constexpr std::string_view everything_settles = "all faults end and the run settles";

// Transactions.
inline constexpr std::string_view transactions =
    "transactions commit all their records and offsets, or none";
inline constexpr std::string_view read_committed = "isolation.level=read_committed";
inline constexpr std::string_view transactions_time_out =
    "the coordinator ends every transaction, at the latest after transaction.timeout.ms";
inline constexpr std::string_view reads_uncommitted = "isolation.level is read_uncommitted";
inline constexpr std::string_view not_isolated =
    "Kafka's transactions are atomic, but not isolated from each other";
inline constexpr std::string_view old_transactions =
    "without transaction version 2 (KIP-890), a late request can hit the next transaction";
inline constexpr std::string_view sequences_reused =
    "without transaction version 2 (KIP-890), a producer can reuse sequence numbers after an abort";
inline constexpr std::string_view late_marker =
    "before Kafka 4.2 (KIP-1228), a late marker can decide the next transaction";
inline constexpr std::string_view unverified_append =
    "leaders do not verify that a transaction is open (KIP-890)";
inline constexpr std::string_view without_transaction_fix =
    "one of the fixes for transactions is taken out";
inline constexpr std::string_view offsets_outside =
    "the offsets are not committed in the transaction";
inline constexpr std::string_view effect_outside =
    "a side effect is not part of a Kafka transaction";
inline constexpr std::string_view no_rewind = "the application does not rewind after an abort";
inline constexpr std::string_view never_ends = "the application leaves a transaction open";
inline constexpr std::string_view behind_open_transaction =
    "an open transaction holds back the last stable offset or the group's offsets";
inline constexpr std::string_view aborted_by_hand = "a tool wrote a transaction marker";
inline constexpr std::string_view state_log_not_durable =
    "__transaction_state needs only one replica to be in sync";

// Share groups.
inline constexpr std::string_view share_state_lost =
    "an internal topic lost part of the share group's state";
inline constexpr std::string_view share_redelivers =
    "a share group delivers a record again until its acknowledgment is stored";
inline constexpr std::string_view share_has_no_order =
    "a share group does not keep records in order";
inline constexpr std::string_view share_accepts_unfinished =
    "the next poll accepts records that are still being processed";
inline constexpr std::string_view rejects_failed_records =
    "the application rejects records that fail";
inline constexpr std::string_view share_starts_late = "share.auto.offset.reset is not earliest";
inline constexpr std::string_view share_reads_uncommitted =
    "share.isolation.level is read_uncommitted";
inline constexpr std::string_view delivery_limit_reached =
    "a share group archives a record that reaches the delivery limit";

}  // namespace brokerscope::sim::because
