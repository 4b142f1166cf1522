#pragma once
// The reasons why a check is or is not guaranteed: the values of `Promise::because`. Translations
// and advice look a reason up by these constants, so its wording can change in one place.

#include <string_view>

namespace brokerscope::sim::because {

// Replication and durability.
inline constexpr std::string_view min_isr_of_one = "min.insync.replicas is 1";
inline constexpr std::string_view too_many_disks_lost =
    "more disks can lose data than min.insync.replicas tolerates";
inline constexpr std::string_view unclean_election_enabled = "unclean.leader.election.enable";
inline constexpr std::string_view unclean_election = "a fault forces an unclean leader election";
inline constexpr std::string_view power_loss_without_kip_966 =
    "a broker loses power or its disk without KIP-966";
inline constexpr std::string_view disk_wiped_without_kip_903 =
    "a broker can lose its data without KIP-903";
inline constexpr std::string_view topic_auto_created_again =
    "a deleted topic is auto-created with default.replication.factor";
inline constexpr std::string_view topic_deleted = "a topic is deleted";

// Producers.
inline constexpr std::string_view acks_not_all = "acks is not all";
inline constexpr std::string_view no_idempotence = "a producer is not idempotent";
inline constexpr std::string_view several_in_flight =
    "several requests can be in flight without idempotence";
inline constexpr std::string_view application_resends = "the application resends failed records";
inline constexpr std::string_view application_resends_after_restart =
    "the application resends records after a restart";
inline constexpr std::string_view application_ignores_failures =
    "the application ignores failed sends";
inline constexpr std::string_view crash_loses_buffer = "a process can crash with unsent records";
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
inline constexpr std::string_view dead_letters = "failed records go to a dead-letter topic";
inline constexpr std::string_view consumer_seeks =
    "a consumer seeks, ignoring its group's committed offsets";
inline constexpr std::string_view reset_not_earliest = "auto.offset.reset is not earliest";
inline constexpr std::string_view offsets_reset_forward = "an offset reset skips records";
inline constexpr std::string_view offsets_reset_back = "offsets are reset to earlier records";
inline constexpr std::string_view tombstones_expire =
    "tombstones are removed after delete.retention.ms";
inline constexpr std::string_view manual_assignment_in_group =
    "several consumers with manual assignment share a group";

// Ordering.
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

// Real clients.
inline constexpr std::string_view real_client_commits = "a real client can commit any offset";
inline constexpr std::string_view real_client_seeks = "a real client can seek to any offset";
inline constexpr std::string_view real_client_partitions =
    "a real client chooses its own partitions";
inline constexpr std::string_view real_client_error_handling =
    "a real client's error handling cannot be observed";
inline constexpr std::string_view shared_client_id = "several producers share a client.id";

// Events during the run that void a guarantee.
inline constexpr std::string_view disk_broke_contract =
    "a disk lost or corrupted data that it had acknowledged";
inline constexpr std::string_view committed_records_lost = "committed records were lost";
inline constexpr std::string_view first_batch_overtaken =
    "a leader accepted an out-of-order first batch from an unknown producer";
inline constexpr std::string_view only_last_batch_known =
    "a restarted broker remembers only each producer's last batch";
inline constexpr std::string_view epoch_bump =
    "a producer epoch bump gave unacknowledged batches new sequence numbers";
inline constexpr std::string_view deleted_before_read =
    "records were deleted before they were consumed";
inline constexpr std::string_view request_from_before_crash =
    "a request sent before a crash was written late";
inline constexpr std::string_view poll_interval_exceeded =
    "processing took longer than max.poll.interval.ms";
inline constexpr std::string_view still_busy_at_end =
    "applications were still busy when the run ended";
inline constexpr std::string_view commits_reordered = "offset commits arrived out of order";

// Why a guarantee holds, and the reason for checks that never have one.
inline constexpr std::string_view any_configuration = "holds in any configuration";
inline constexpr std::string_view no_setting = "no setting guarantees it";
inline constexpr std::string_view log_read_in_order = "the log is durable and is read in order";
inline constexpr std::string_view commits_only_processed = "only processed records are committed";
inline constexpr std::string_view idempotent_or_one_in_flight =
    "idempotence, or max.in.flight.requests.per.connection=1";
inline constexpr std::string_view one_worker_per_key = "each key has one partition and one worker";
inline constexpr std::string_view single_path = "one producer, one partition, one worker";
inline constexpr std::string_view everything_settles = "all faults end and the run settles";

}  // namespace brokerscope::sim::because
