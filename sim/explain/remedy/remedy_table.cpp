// The rows of the table of remedies. See remedies.h.

#include "sim/explain/remedy/remedies.h"

namespace brokerscope::sim::cause {

namespace remedy_rows {
namespace {

using namespace symptom;
using enum Scope;
using enum Edit::Op;

constexpr std::string_view on_failure = R"("on.failure")", on_restart = R"("on.restart")",
                           on_error = R"(process."on.error")", commit_when = "process.commit.when",
                           assignor = "partition.assignment.strategy",
                           in_flight = "max.in.flight.requests.per.connection";
constexpr Edit subscribes{require, application, "subscribe", "*"};
constexpr Edit has_offsets{require, application, "share-consumer", ""};
constexpr Edit has_no_transactions{require, application, R"(producer."transactional.id")", ""};
constexpr Edit is_classic{require, consumer, "group.protocol", "classic"};
constexpr Edit no_auto_commit{set, consumer, "enable.auto.commit", "false"};
constexpr Symptoms delayed = slow | unwritten | stopped;

/// Raises a limit or timeout that a decisive event names.
Remedy limit(Scope scope, std::string_view key, Symptoms helps = any) {
    return {key, helps, key, {{raise, scope, key}}};
}

std::vector<Remedy> versions_and_names() {
    return {
        {"kafka-fixes", any, "", {{replace, cluster, "without", "[]"}}},
        {"transaction-version",
         undecided | erased | slow_read,
         "",
         {{replace, cluster, R"(features."transaction.version")", "2"}}},
        {"strict-markers", undecided, "early-marker", {{set, cluster, "version", "4.2"}}},
        {"verification",
         undecided | slow_read,
         "",
         {{set, broker, "transaction.partition.verification.enable", "true"}}},
        {"current-client",
         erased | rewritten,
         "",
         {{require, application, "profile", "librdkafka-1.8"},
          {set, application, "profile", "librdkafka-2.0"}}},
        {"own-transactional-id",
         any,
         "id-taken",
         {{replace, producer, "transactional.id", "$-tx"}}},
        {"own-group",
         any,
         "not-a-member|committed-by-other",
         {{replace, consumer, "group.id", "$"}}},
        {"own-instance-id",
         any,
         "instance-fenced",
         {{replace, consumer, "group.instance.id", "$"}}},
        {"same-assignor",
         any,
         "no-common-assignor",
         {{set, consumer, assignor, "org.apache.kafka.clients.consumer.RangeAssignor"}}},
    };
}

std::vector<Remedy> for_share_groups() {
    constexpr Edit explicitly{set, consumer, "share.acknowledgement.mode", "explicit"};
    return {
        {"renew-locks",
         any,
         "lock-expired",
         {explicitly,
          {set, application, "process.renew", "5s"},
          {replace, application, R"(process."hands.over")", "false"}}},
        {"longer-locks",
         any,
         "lock-expired",
         {{at_least, group, "share.record.lock.duration.ms", "60000"}}},
        {"lock-one-record",
         any,
         "lock-expired",
         {{set, consumer, "share.acquire.mode", "record_limit"},
          {at_most, consumer, "max.poll.records", "1"}}},
        {"share-earliest",
         skipped,
         "share-started",
         {{set, group, "share.auto.offset.reset", "earliest"}}},
        {"share-read-committed",
         undecided,
         "",
         {{set, group, "share.isolation.level", "read_committed"}}},
        {"finish-before-poll",
         any,
         "accepted-early|worked-after-revoke|not-committed",
         {{replace, application, R"(process."hands.over")", "false"}}},
    };
}

std::vector<Remedy> limits() {
    return {
        {"smaller-polls", any, "long-poll", {{at_most, consumer, "max.poll.records", "20"}}},
        limit(consumer, "max.poll.interval.ms"),
        limit(producer, "transaction.timeout.ms"),
        {"single-polls",
         any,
         "long-poll|slow-rebalance",
         {{at_most, consumer, "max.poll.records", "1"}}},
        limit(producer, "max.request.size"),
        {"request-and-message-size",
         any,
         "max.request.size",
         {{raise, topic, "max.message.bytes"}}},
        limit(topic, "max.message.bytes"),
        limit(topic, "segment.bytes"),
        {"retries", any, "retries", {{at_least, producer, "retries", "2147483647"}}},
        limit(producer, "delivery.timeout.ms", any & ~slow),
        limit(producer, "max.block.ms", any & ~slow),
        {"buffer-memory", any, "max.block.ms", {{at_least, producer, "buffer.memory", "33554432"}}},
        {"log-append-time",
         any,
         "old-timestamp|invalid-timestamp|clock.skew",
         {{set, topic, "message.timestamp.type", "LogAppendTime"}}},
        limit(topic, "retention.ms"),
        limit(topic, "retention.bytes"),
        limit(topic, "delete.retention.ms"),
        {"no-compaction",
         any,
         "compacted|invalid-record",
         {{set, topic, "cleanup.policy", "delete"}}},
        limit(broker, "offsets.retention.minutes"),
        limit(broker, "producer.id.expiration.ms"),
        limit(broker, "transactional.id.expiration.ms"),
        limit(broker, "group.max.size"),
        {"no-quota", any, "throttled", {{replace, application, "quota", "null"}}},
        {"close-timeout", unwritten, "", {{replace, application, R"("close.timeout")", "null"}}},
    };
}

std::vector<Remedy> durability() {
    return {
        {"acks-all", erased, "", {{set, producer, "acks", "all"}}},
        {"clean-election",
         any,
         "unclean-election",
         {{set, topic, "unclean.leader.election.enable", "false"}}},
        {"min-isr", erased, "", {{at_least, topic, "min.insync.replicas", "2"}}},
        {"replication",
         erased | delayed,
         "wipe|no-leader|below-min-isr|not-on-disk|not-on-leader",
         {{at_least, layout, "replication.factor", "3"}}},
        {"offsets-replication",
         reread | skipped | slow_read,
         "crash|power-loss|shutdown|wipe",
         {{at_least, broker, "offsets.topic.replication.factor", "3"}},
         msg("If __consumer_offsets exists, it must be reassigned.")},
        {"state-replication",
         undecided,
         "",
         {{at_least, broker, "transaction.state.log.replication.factor", "3"}},
         msg("If __transaction_state exists, it must be reassigned.")},
        {"state-min-isr",
         undecided,
         "",
         {{at_least, broker, "transaction.state.log.min.isr", "2"}}},
        {"flush",
         erased,
         "power-loss",
         {{set, topic, "flush.messages", "1"}},
         msg("An fsync for every write costs much throughput. The usual protection is replicas on "
             "separate power supplies.")},
        {"three-controllers",
         delayed,
         "no-controller",
         {{require, cluster, "controllers", "1|2"}, {set, cluster, "controllers", "3"}}},
        {"three-combined-controllers",
         delayed,
         "no-controller",
         {{require, cluster, "controllers.combined", "1|2"},
          {set, cluster, "controllers", "{combined: 3}"},
          {require, cluster, "brokers", "1|2"},
          {set, cluster, "brokers", "3"}}},
    };
}

std::vector<Remedy> producing() {
    return {
        {"idempotence",
         rewritten | reordered,
         "retried-without-idempotence|overtaken|dup-log|order-log",
         {{set, producer, "enable.idempotence", "true"},
          {set, producer, "acks", "all"},
          {at_most, producer, in_flight, "5"},
          {require, producer, "retries", "0"},
          {set, producer, "retries", "2147483647"}}},
        {"one-in-flight", any, "overtaken|out-of-sequence", {{at_most, producer, in_flight, "1"}}},
        {"add-key",
         reordered,
         "no-key",
         {{require, application, "send.*.key", ""},
          {set, application, "send.*.key", "$"},
          {replace, producer, "partitioner.class", "null"}},
         msg("Records with the same key keep their order, so use the ID of what must stay in "
             "order.")},
        {"use-keys", reordered, "", {{set, producer, "partitioner.ignore.keys", "false"}}},
        {"default-partitioner", reordered, "", {{replace, producer, "partitioner.class", "null"}}},
        {"java-partitioner",
         reordered,
         "two-partitions",
         {{replace, producer, "partitioner", "murmur2_random"}}},
        {"any-partition", reordered, "", {{replace, application, "send.*.partition", "null"}}},
    };
}

std::vector<Remedy> resending() {
    return {
        {"outbox",
         unwritten,
         "ghost-effect|withdrawn|producer-ended",
         {{replace, application, "database.*.write", "outbox"}}},
        {"resend-failures",
         unwritten,
         "failure-ignored",
         {{replace, application, on_failure, "resend"}}},
        {"resend-on-restart",
         unwritten,
         "producer-ended",
         {{require, application, on_restart, "next"}, {set, application, on_restart, "resend"}}},
        {"no-resend",
         any,
         "sent-again",
         {{require, application, on_failure, "resend"}, {set, application, on_failure, "alarm"}},
         msg("A failed record may then stay unwritten."),
         true},
        {"no-resend-on-restart",
         any,
         "sent-after-restart",
         {{replace, application, on_restart, "next"}},
         msg("A crash can then drop records instead."),
         true},
        {"read-committed",
         any,
         "read-uncommitted|emitted-again",
         {{set, consumer, "isolation.level", "read_committed"}}},
        {"in-transaction",
         any,
         "emitted-again|eos-loop",
         {{require, application, "process.emit", "*"},
          {require, application, commit_when, "|auto|after|before"},
          {set, application, "process.commit", "in-transaction"},
          no_auto_commit,
          {require, producer, "transactional.id", ""},
          {set, producer, "transactional.id", "$"}},
         msg("Its results then reach their readers only when the transaction commits.")},
        {"rewind", skipped, "", {{replace, application, R"(process."on.abort")", "rewind"}}},
        {"end-transactions",
         any,
         "open-transaction|transaction-timeout",
         {{require, application, "send.*.transaction.end", "never"},
          {set, application, "send.*.transaction.end", "commit"}}},
    };
}

std::vector<Remedy> consuming() {
    return {
        {"earliest",
         skipped | stopped,
         "auto.offset.reset",
         {{set, consumer, "auto.offset.reset", "earliest"}}},
        {"no-seek", any, "seek", {{replace, application, "seek", "null"}}},
        {"use-group",
         any,
         "no-group",
         {{require, consumer, "group.id", ""}, {set, consumer, "group.id", "$"}}},
        {"store-after",
         skipped,
         "committed-early",
         {{require, application, "profile", "librdkafka-1.8|librdkafka-2.0"},
          {require, consumer, "enable.auto.commit", "true"},
          {set, consumer, "enable.auto.offset.store", "false"}},
         msg("The application must then store each offset after it has processed the record.")},
        {"rescan",
         skipped,
         "",
         {{require, application, commit_when, "stored"},
          {set, application, "process.commit.rescan", "true"}}},
        {"commit-contiguous",
         skipped,
         "",
         {{replace, application, "process.commit.upto", "contiguous"}}},
        {"commit-next", reread, "", {{replace, application, "process.commit.offset", "next"}}},
        {"commit-epoch",
         any,
         "commit-without-epoch",
         {has_offsets,
          {require, application, commit_when, "after|before|stored"},
          {set, application, "process.commit.epoch", "true"}},
         msg("In Java, commit ConsumerRecords.nextOffsets(), or pass leaderEpoch() to "
             "OffsetAndMetadata.")},
        {"commit-on-revoke",
         reread,
         "",
         {{replace, application, R"(process."on.revoke")", "commit"}}},
        {"commit-after",
         skipped | reread,
         "commits-first|committed-early|not-committed",
         {{require, application, "process", "*"},
          {require, consumer, "group.id", "*"},
          {require, application, commit_when, "|auto|before|stored|never"},
          {set, application, "process.commit", "after"},
          no_auto_commit}},
        {"retry-commit",
         any,
         "stopped",
         {{replace, application, R"(process.commit."on.refusal")", "retry"}}},
        {"commit-in-order",
         reread,
         "commit-went-back|commit-regress",
         {{replace, application, "process.commit.async", "false"}}},
    };
}

std::vector<Remedy> processing() {
    return {
        {"retry-errors",
         skipped | reordered | stopped,
         "processing-failed",
         {{replace, application, on_error, "retry"}}},
        {"park-key",
         slow_read,
         "processing-failed",
         {has_offsets, has_no_transactions, {replace, application, on_error, "park-key"}}},
        {"workers-by-key",
         reordered,
         "parallel-workers",
         {{replace, application, "process.threads.by", "key"}}},
        {"workers-by-partition",
         reordered,
         "parallel-workers",
         {{replace, application, "process.threads.by", "partition"}}},
        {"one-worker",
         reordered,
         "order-global",
         {{replace, application, "process.threads.count", "1"}}},
        {"one-partition", reordered, "order-global", {{replace, layout, "partitions", "1"}}},
        limit(consumer, "session.timeout.ms", reordered | stopped),
        {"lasting-inbox", any, "dup-effect", {{replace, application, "process.sink.ttl", "null"}}},
        {"atomic-inbox",
         any,
         "dup-effect",
         {{replace, application, "process.sink.inbox", "insert-first"}}},
        {"inbox",
         any,
         "dup-effect|repeated",
         {{require, application, "process", "*"},
          {require, application, "process.emit", ""},
          {require, application, "process.sink", ""},
          {set, application, "process.sink", "{sqlite: @, inbox: insert-first}"}},
         msg("An inbox is a deduplication table in the side effect's own database.")},
    };
}

std::vector<Remedy> waiting() {
    return {
        {"no-fetch-minimum", slow_read, "", {{at_most, consumer, "fetch.min.bytes", "1"}}},
        {"round-robin",
         slow_read,
         "idle-members",
         {subscribes,
          is_classic,
          {set, consumer, assignor, "org.apache.kafka.clients.consumer.RoundRobinAssignor"}}},
        {"static-membership",
         slow_read,
         "session-timeout",
         {subscribes,
          {require, consumer, "group.instance.id", ""},
          {set, consumer, "group.instance.id", "$"}}},
        {"short-session",
         slow_read,
         "session.timeout.ms",
         {subscribes,
          is_classic,
          {at_most, consumer, "session.timeout.ms", "6000"},
          {at_most, consumer, "heartbeat.interval.ms", "2000"}}},
        {"cooperative",
         slow_read,
         "slow-rebalance",
         {subscribes,
          is_classic,
          {set, consumer, assignor,
           "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"}}},
        {"consumer-protocol",
         slow_read,
         "slow-rebalance",
         {subscribes,
          {set, consumer, "group.protocol", "consumer"},
          {replace, consumer, "session.timeout.ms", "null"},
          {replace, consumer, "heartbeat.interval.ms", "null"},
          {replace, consumer, assignor, "null"}}},
        {"no-initial-delay",
         slow_read,
         "first-rebalance",
         {{set, broker, "group.initial.rebalance.delay.ms", "0"}}},
        {"fresh-metadata",
         slow_read,
         "stale-metadata|add-partitions|create-topic",
         {{at_most, consumer, "metadata.max.age.ms", "1000"}}},
        {"short-transactions",
         slow_read,
         "open-transaction",
         {{require, producer, "transactional.id", "*"},
          {at_most, producer, "transaction.timeout.ms", "10000"}}},
        {"small-transactions",
         slow_read,
         "open-transaction",
         {{require, application, "send.*.topic", "*"},
          {require, producer, "transactional.id", "*"},
          {set, application, "send.*.transaction.records", "1"}}},
        {"more-workers",
         slow_read,
         "backlog",
         {has_no_transactions,
          {require, application, "process.threads.count", "1|2|3|4"},
          {set, application, "process.threads", "{count: 8, by: key}"}}},
        {"read-from-leader",
         slow_read,
         "follower-fetch",
         {{replace, consumer, "client.rack", "null"}}},
    };
}

std::vector<Remedy> failover() {
    return {
        {"short-broker-session",
         delayed,
         "broker-session",
         {{at_most, broker, "broker.session.timeout.ms", "2000"},
          {at_most, broker, "broker.heartbeat.interval.ms", "500"}}},
        {"short-replica-lag",
         delayed,
         "replica-lag",
         {{at_most, broker, "replica.lag.time.max.ms", "3000"}}},
        {"short-requests",
         delayed,
         "request-timeout",
         {{at_most, producer, "request.timeout.ms", "2000"}}},
        {"short-fetches",
         slow_read,
         "no-response",
         {{at_most, consumer, "request.timeout.ms", "2000"}}},
        {"short-connects",
         delayed,
         "connect-timeout",
         {{at_most, producer, "socket.connection.setup.timeout.ms", "1000"}}},
        {"short-consumer-connects",
         slow_read,
         "connect-timeout",
         {{at_most, consumer, "socket.connection.setup.timeout.ms", "1000"}}},
        {"spare-replica", delayed, "below-min-isr", {{at_most, topic, "min.insync.replicas", "2"}}},
    };
}

std::vector<Remedy> tradeoffs() {
    constexpr Translatable risk = msg("Acknowledged records can then be lost.");
    return {
        {"min-isr-1",
         delayed,
         "below-min-isr",
         {{set, topic, "min.insync.replicas", "1"}},
         risk,
         true},
        {"unclean-election",
         delayed,
         "no-leader",
         {{set, topic, "unclean.leader.election.enable", "true"}},
         risk,
         true},
        {"compaction",
         any,
         "retention-time|retention-size",
         {{set, topic, "cleanup.policy", "compact"}},
         msg("Compaction keeps only the last record of each key."),
         true},
        {"skip-errors",
         slow_read | stopped,
         "processing-failed",
         {{replace, application, on_error, "skip"}},
         msg("A dead-letter topic would keep the record."),
         true},
    };
}

}  // namespace
}  // namespace remedy_rows

std::span<const Remedy> remedies() {
    static const std::vector<Remedy> all = [] {
        using namespace remedy_rows;
        std::vector<Remedy> rows;
        for (const auto part : {versions_and_names, durability, for_share_groups, limits, producing,
                                resending, consuming, processing, waiting, failover, tradeoffs})
            for (Remedy& row : part()) rows.push_back(std::move(row));
        return rows;
    }();
    return all;
}

}  // namespace brokerscope::sim::cause
