#pragma once
// The table of mechanisms: what a decisive event did, and the timeout, limit or setting that it
// names. To explain something new, add a row here, and a join if the history lacks its event.

#include "sim/explain/rerun/setting.h"
#include "sim/language/catalog.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::narrative {

using cause::Scope;

struct Mechanism {
    std::string_view id;
    /// The events that show it by their own fields; the first row that fits counts. Empty: it
    /// depends on other events, so the code that builds the history names it.
    struct {
        std::string_view kind = {}, field = {}, value = {};
    } when;
    struct {
        Scope scope = {};
        std::string_view key = {};
    } setting;
    /// Its values are the fields of the event, and those of `Finding`.
    Translatable sentence;
    /// It can cause a wait or a timeout, but by itself no loss, duplicate or reordering.
    bool is_delay = false;
    /// In place of `sentence`, if a crash of the client `{crashed}` has led to it.
    Translatable after_crash = {};
};
inline constexpr bool only_delays = true;

// clang-format off
inline constexpr auto mechanisms = std::to_array<Mechanism>({
    // Share groups
    {"lock-expired", {}, {Scope::group, "share.record.lock.duration.ms"},
     msg("{who}'s lock expired before it acknowledged the record ({setting})")},
    {"session-closed", {}, {},
     msg("{who}'s share session ended before it acknowledged the record")},
    {"locks-lost", {}, {},
     msg("{node} loaded {partition} without its locks, which are never stored")},
    {"delivery-limit", {}, {},
     msg("{node} archived the record at the limit of {deliveries} deliveries")},
    {"share-started", {}, {Scope::group, "share.auto.offset.reset"},
     msg("The share group started at offset {start_offset}, after the record ({setting})")},
    {"share-reset", {}, {},
     msg("The share group's stored progress in {partition} was replaced")},
    {"accepted-early", {}, {},
     msg("{who} accepted the record without having processed it")},
    {"shared-partition", {}, {},
     msg("A share group delivers a record while earlier ones are still unfinished")},

    // Replication
    {"acknowledged-early", {}, {Scope::producer, "acks"},
     msg("{who} got its acknowledgment before the record was replicated ({setting})")},
    {"not-acknowledged", {}, {Scope::producer, "acks"},
     msg("{who} counted the record as sent without waiting for a response ({setting})")},
    {"leader-alone", {}, {Scope::topic, "min.insync.replicas"},
     msg("The leader was the only in-sync replica when it committed the record ({setting})")},
    {"unclean-election", {}, {Scope::topic, "unclean.leader.election.enable"},
     msg("An unclean election chose broker-{leader} ({setting})")},
    {"not-on-leader", {}, {},
     msg("{node} became leader without the record")},
    {"not-flushed", {}, {},
     msg("Every replica with the record lost power before flushing it")},
    {"not-on-disk", {}, {},
     msg("After its restart, {node} no longer had the record")},
    {"truncated", {}, {},
     msg("{node} truncated the record from its log")},
    {"topic-deleted", {"topic.deleted"}, {},
     msg("Topic {topic} was deleted")},
    {"disk-full", {"disk.failed", "refusal", "full"}, {},
     msg("The disk of {node} was full")},
    {"disk-failed", {"log.dir.failed"}, {},
     msg("A log directory of {node} failed")},
    {"disk-damaged", {"disk.damaged"}, {},
     msg("The disk of {node} damaged its data")},
    {"no-leader", {"leader.elected", "leader", "-1"}, {},
     msg("{partition} had no leader"), only_delays},
    {"broker-session", {}, {Scope::broker, "broker.session.timeout.ms"},
     msg("broker-{broker} was fenced only when its session expired ({setting})"), only_delays},
    {"replica-lag", {}, {Scope::broker, "replica.lag.time.max.ms"},
     msg("broker-{removed} stayed in the ISR until it had lagged too long ({setting})"),
     only_delays},
    {"no-controller", {}, {},
     msg("Without {node}, no majority of controllers could change a leader"), only_delays},

    // Rejections
    {"below-min-isr", {}, {Scope::topic, "min.insync.replicas"},
     msg("The ISR of {partition} had size {count} ({setting})")},
    {"too-large", {"produce.answered", "error", "MESSAGE_TOO_LARGE"},
     {Scope::topic, "max.message.bytes"},
     msg("A batch was too large for {partition} ({setting})")},
    {"larger-than-segment", {"produce.answered", "error", "RECORD_LIST_TOO_LARGE"},
     {Scope::topic, "segment.bytes"},
     msg("A batch was larger than a segment of {partition} ({setting})")},
    {"invalid-timestamp", {"produce.answered", "error", "INVALID_TIMESTAMP"}, {},
     msg("A timestamp was too far from the clock of {node}")},
    {"invalid-record", {"produce.answered", "error", "INVALID_RECORD"}, {},
     msg("A record of the batch was invalid, as one without a key is in a compacted topic")},
    {"out-of-sequence", {"produce.answered", "error", "OUT_OF_ORDER_SEQUENCE_NUMBER"}, {},
     msg("{node} expected another sequence number from {who}")},
    {"rejected", {}, {},
     msg("{node} responded to {who} with {error}")},
    {"throttled", {"client.throttled"}, {},
     msg("{node} throttled {who} for exceeding its quota"), only_delays},
    {"service-full", {"call.refused"}, {},
     msg("{node} was at capacity")},

    // Producers
    {"request-too-large", {"record.refused", "error", "MESSAGE_TOO_LARGE"},
     {Scope::producer, "max.request.size"},
     msg("The record was too large for the producer ({setting}, or buffer.memory)")},
    {"send-blocked", {"record.refused", "error", "REQUEST_TIMED_OUT"},
     {Scope::producer, "max.block.ms"},
     msg("send() waited too long for metadata or buffer space ({setting})")},
    {"queue-full", {"record.refused", "error", "QUEUE_FULL"}, {Scope::producer, "buffer.memory"},
     msg("{node} sent faster than its buffer was emptied ({setting})")},
    {"request-timeout", {}, {Scope::producer, "request.timeout.ms"},
     msg("A request of {who} timed out ({setting})")},
    {"connect-timeout", {"connection.closed", "reason", "timed-out"}, {},
     msg("{from} tried to connect to {to} until socket.connection.setup.timeout.ms"), only_delays},
    {"out-of-retries", {}, {Scope::producer, "retries"},
     msg("{who} had no retry left ({setting})")},
    {"delivery-timeout", {}, {Scope::producer, "delivery.timeout.ms"},
     msg("{who} gave up when the batch expired ({setting})")},
    {"closed-early", {}, {},
     msg("{who} closed its producer before the send had a result")},
    {"failure-ignored", {}, {},
     msg("{who} ignored the failure")},
    {"producer-ended", {}, {},
     msg("{node}'s process ended before the record was safely in Kafka")},
    {"row-undone", {"row.undone"}, {},
     msg("{node} rolled back the database row")},
    {"retried-without-idempotence", {}, {Scope::producer, "enable.idempotence"},
     msg("{node} retried without idempotence")},
    {"new-epoch", {}, {},
     msg("{node} retried with a new producer ID or epoch, so the leader saw a new batch")},
    {"producer-expired", {"producers.expired"}, {Scope::broker, "producer.id.expiration.ms"},
     msg("{node} had expired the producer's state ({setting})")},
    {"not-recognized", {}, {},
     msg("{node} did not recognize the sequence number of the retry")},
    {"sequence-reused", {}, {},
     msg("{node} reused a sequence number, so the leader dropped the record as a retry")},
    {"sent-again", {}, {},
     msg("{node} called send() again, which idempotence does not cover")},
    {"sent-after-restart", {}, {},
     msg("After its restart, {node} sent the record again")},
    {"emitted-again", {}, {},
     msg("The same input got a second result")},

    // Order
    {"overtaken", {}, {Scope::producer, "max.in.flight.requests.per.connection"},
     msg("While {node} retried the earlier record, the later one was written")},
    {"two-partitions", {}, {},
     msg("The records went to different partitions, which have no common order")},
    {"no-key", {}, {},
     msg("The records have no key, so nothing keeps them in one partition")},
    {"retried-elsewhere", {}, {},
     msg("{node} processed the record only after it had gone through another topic")},
    {"parallel-workers", {}, {},
     msg("{node} gave the records to different workers")},
    {"two-consumers", {}, {},
     msg("{node} finished its record only after another consumer had processed a later one")},

    // Groups
    {"session-timeout", {}, {Scope::consumer, "session.timeout.ms"},
     msg("{who} was removed from the group when its session expired ({setting})")},
    {"broker-side-session", {}, {Scope::broker, "group.consumer.session.timeout.ms"},
     msg("{who} was removed from the group when its session expired ({setting})")},
    {"rejoined-late", {"member.left", "departure", "late"},
     {Scope::consumer, "max.poll.interval.ms"},
     msg("{who} did not take part in a rebalance in time ({setting})")},
    {"long-poll", {}, {Scope::consumer, "max.poll.records"},
     msg("{node} needed {span} for one poll of {polled}")},
    {"poll-overdue", {"poll.overdue"}, {Scope::consumer, "max.poll.interval.ms"},
     msg("{node} did not poll in time, and left its group ({setting})")},
    {"instance-fenced", {"application.stopped", "error", "FENCED_INSTANCE_ID"},
     {Scope::consumer, "group.instance.id"},
     msg("Another member has the same ID as {node} ({setting})")},
    {"no-common-assignor", {"application.stopped", "error", "INCONSISTENT_GROUP_PROTOCOL"},
     {Scope::consumer, "partition.assignment.strategy"},
     msg("{node} has no assignor or protocol in common with its group")},
    {"session-out-of-range", {"application.stopped", "error", "INVALID_SESSION_TIMEOUT"},
     {Scope::consumer, "session.timeout.ms"},
     msg("{setting} is outside the broker's limits")},
    {"group-full", {"application.stopped", "error", "GROUP_MAX_SIZE_REACHED"},
     {Scope::broker, "group.max.size"},
     msg("The group was full")},
    {"no-reset", {"application.stopped", "error", "OFFSET_OUT_OF_RANGE"},
     {Scope::consumer, "auto.offset.reset"},
     msg("{node} had no valid position ({setting})")},
    {"stopped", {"application.stopped"}, {},
     msg("{node} stopped")},
    {"two-groups", {}, {},
     msg("{node} does the same work in another consumer group")},
    {"read-in-a-copy", {}, {},
     msg("{node} got the record again in {partition}, whose offsets are not those "
         "of the original")},
    {"worked-after-revoke", {}, {},
     msg("{node} went on processing its queued records after it had lost {partition}")},
    {"two-owners", {}, {},
     msg("Two consumers were reading {partition} at the same time")},
    {"static-member", {}, {Scope::consumer, "session.timeout.ms"},
     msg("As a static member, {node} kept its partitions ({setting})"), only_delays},
    {"first-rebalance", {}, {Scope::broker, "group.initial.rebalance.delay.ms"},
     msg("The first rebalance of {group} took {span} ({setting})"), only_delays},
    {"slow-rebalance", {}, {},
     msg("A rebalance of {group} took {span}"), only_delays},
    {"stale-metadata", {}, {Scope::consumer, "metadata.max.age.ms"},
     msg("The partition had no owner until {who} refreshed its metadata ({setting})"), only_delays},
    {"idle-members", {}, {Scope::consumer, "partition.assignment.strategy"},
     msg("The {protocol} assignor gave {count} partitions to {who}, and none to {other} of "
      "{members} members"),
     only_delays},
    {"backlog", {}, {},
     msg("{node} was busy with {backlog}"), only_delays},
    {"processing-failed", {}, {},
     msg("{node} failed to process {record}")},
    {"dead-lettered", {}, {},
     msg("{node} gave up on {record}, and moved it to a dead-letter topic")},
    {"follower-fetch", {}, {Scope::consumer, "client.rack"},
     msg("{node} fetched from the follower broker-{replica} ({setting})"), only_delays},

    // Offsets
    {"not-a-member", {}, {Scope::consumer, "group.id"},
     msg("{who} was never a member of group {group}, so its commits were rejected")},
    {"commit-rejected", {"commit.rejected"}, {},
     msg("A commit of {who} was rejected with {error}")},
    {"not-committed", {}, {},
     msg("The record's offset was not committed, so {node} resumed at offset {to}"), false,
     msg("{crashed} crashed before committing its offset, so the record was reread")},
    {"commit-went-back", {}, {},
     msg("A commit that arrived later moved the group back to offset {offset}")},
    {"offsets-reset", {}, {},
     msg("An offset reset moved the group back to offset {offset}")},
    {"commit-lost", {}, {},
     msg("{node} resumed at offset {to}, although offset {count} had been committed")},
    {"offsets-expired", {"offsets.expired"}, {Scope::broker, "offsets.retention.minutes"},
     msg("The committed offset expired ({setting})")},
    {"no-group", {}, {},
     msg("{node} has no group to store its position, and started at offset {to}")},
    {"no-offset", {}, {Scope::consumer, "auto.offset.reset"},
     msg("{node} found no committed offset, and started at offset {to} ({setting})")},
    {"out-of-range", {}, {Scope::consumer, "auto.offset.reset"},
     msg("Offset {from} was not in the log, so {node} moved to offset {to} ({setting})")},
    {"commit-without-epoch", {}, {},
     msg("The committed offset had no leader epoch, so {node} could not find where the log "
         "had been "
      "truncated")},
    {"seek", {}, {},
     msg("{node} set its position to offset {to}")},
    {"committed-early", {}, {},
     msg("{who} committed offset {offset} although the record was not processed"), false,
     msg("{crashed} committed the record's offset, and crashed before finishing it")},
    {"commits-first", {}, {},
     msg("{who} commits first, so a crash before processing skips records")},
    {"skipped-by-reset", {}, {},
     msg("An offset reset moved the group past the record, to offset {offset}")},
    {"committed-by-other", {}, {},
     msg("Offset {offset} was committed for the group although it had not polled the record")},
    {"retention-time", {"log.start.advanced", "reason", "retention.ms"},
     {Scope::topic, "retention.ms"},
     msg("Retention deleted the segment, going by its timestamps ({setting})")},
    {"old-timestamp", {}, {},
     msg("The record's timestamp was old, although it had been in the log for only {span}")},
    {"retention-size", {"log.start.advanced", "reason", "retention.bytes"},
     {Scope::topic, "retention.bytes"},
     msg("Retention deleted the segment, because the log was too large ({setting})")},
    {"records-deleted", {"log.start.advanced", "reason", "delete-records"}, {},
     msg("DeleteRecords removed the record")},
    {"compacted", {}, {Scope::topic, "cleanup.policy"},
     msg("Compaction kept only a later record with the same key ({setting})")},
    {"tombstone-removed", {}, {Scope::topic, "delete.retention.ms"},
     msg("Compaction removed the tombstone ({setting})")},

    // Transactions
    {"transaction-timeout", {"txn.changed", "cause", "timeout"},
     {Scope::producer, "transaction.timeout.ms"},
     msg("The transaction of {who} timed out ({setting})")},
    {"id-expired", {"txn.changed", "cause", "expired"},
     {Scope::broker, "transactional.id.expiration.ms"},
     msg("The transactional ID of {who} expired ({setting})")},
    {"id-taken", {}, {},
     msg("{client} took transactional.id={transactional_id}, which fenced {who}")},
    {"aborted", {}, {},
     msg("The record's transaction was aborted")},
    {"read-uncommitted", {}, {Scope::consumer, "isolation.level"},
     msg("{node} does not wait for a transaction to commit ({setting})")},
    {"early-marker", {}, {},
     msg("A marker ended the transaction in {partition} before its producer did")},
    {"marker-first", {}, {},
     msg("The record reached {partition} only after its transaction had ended there")},
    {"interleaved", {}, {},
     msg("Kafka does not isolate transactions")},
    {"no-marker", {}, {},
     msg("No marker followed the record")},
    {"open-transaction", {}, {},
     msg("An open transaction held the last stable offset of {partition} at {lso}"), only_delays},

    // Waiting
    {"not-running", {}, {},
     msg("{node} was not running for {span} of that time"), only_delays},
    {"no-response", {}, {},
     msg("{from} waited {span} for the {api} response of {to}"), only_delays},
    {"repeated-request", {}, {},
     msg("{from} sent {count} {api} requests"), only_delays},
    {"in-buffer", {}, {Scope::producer, "linger.ms"},
     msg("The record waited {span} in the buffer of {node}"), only_delays},
});
// clang-format on

/// A row by its ID. An unknown one does not compile.
struct MechanismId {
    consteval MechanismId(const char* id)
        : row(&mechanisms.at(static_cast<std::size_t>(
              std::ranges::find(mechanisms, std::string_view(id), &Mechanism::id) -
              mechanisms.begin()))) {}
    const Mechanism* row;
};

}  // namespace brokerscope::sim::narrative
