#include "sim/screen/document/setting_meanings.h"

#include "sim/language/speech.h"
#include "sim/screen/document/broker_meanings.h"

#include <algorithm>
#include <span>

namespace brokerscope::sim {

namespace {

using core::ConfigRole;

constexpr SettingMeaning producer_meanings[] = {
    {"acks",
     msg("Who must have a record before its send succeeds: nobody (0), the leader (1) or the ISR "
         "(all).")},
    {"batch.size", msg("The most bytes that are collected in one partition's batch.")},
    {"buffer.memory",
     msg("The bytes for records that wait to be sent. When they are used up, send() blocks.")},
    {"compression.type", msg("The codec that compresses batches.")},
    {"delivery.timeout.ms",
     msg("How long a record may wait and be retried before its send fails.")},
    {"enable.idempotence",
     msg("Batches have sequence numbers, so a retry causes no duplicate or reordering. It needs "
         "acks=all.")},
    {"linger.ms", msg("How long a batch waits for more records.")},
    {"max.block.ms", msg("How long send() may wait for metadata or for buffer space.")},
    {"max.in.flight.requests.per.connection", msg("The most requests without a response. Without "
                                                  "idempotence, more than 1 can reorder records.")},
    {"max.request.size", msg("The largest request, and so the largest record.")},
    {"partitioner.adaptive.partitioning.enable",
     msg("Faster brokers get more of the records without a key.")},
    {"partitioner.availability.timeout.ms",
     msg("Records without a key avoid a broker that has stalled this long; 0 turns that off.")},
    {"partitioner.class", msg("A partitioner that replaces the built-in one.")},
    {"partitioner.ignore.keys",
     msg("The key does not decide the partition, so order by key is lost.")},
    {"partitioner", msg("How librdkafka chooses a record's partition.")},
    {"retries", msg("How often a batch is sent again after a retriable error.")},
    {"transaction.timeout.ms",
     msg("How long a transaction may stay open before the coordinator aborts it.")},
    {"transactional.id",
     msg("Enables transactions. A new producer with this ID fences the old one.")},
};

constexpr SettingMeaning consumer_meanings[] = {
    {"allow.auto.create.topics",
     msg("Subscribing to a missing topic creates it, if the brokers allow that.")},
    {"auto.commit.interval.ms", msg("How often offsets are committed automatically.")},
    {"auto.offset.reset", msg("Where to start without a valid committed offset. With latest, "
                              "earlier records are skipped.")},
    {"check.crcs", msg("Verifies the checksum of each fetched batch.")},
    {"client.rack", msg("The consumer's rack, for fetching from a nearby follower.")},
    {"default.api.timeout.ms", msg("How long a blocking call, such as a commit, may take.")},
    {"enable.auto.commit",
     msg("The consumer periodically commits the offsets that it has polled.")},
    {"fetch.max.wait.ms",
     msg("How long a broker may hold a fetch that has less than fetch.min.bytes.")},
    {"fetch.min.bytes", msg("The bytes that a broker waits for before it responds to a fetch.")},
    {"group.id", msg("The group whose members share the partitions and the committed offsets.")},
    {"group.instance.id",
     msg("Makes the member static: it keeps its partitions across a short restart.")},
    {"group.protocol", msg("The rebalance protocol: classic, or consumer (KIP-848).")},
    {"group.remote.assignor", msg("The broker's assignor to use with group.protocol=consumer.")},
    {"heartbeat.interval.ms", msg("How often a member of a classic group sends a heartbeat.")},
    {"isolation.level",
     msg("With read_committed, records of open and aborted transactions are hidden.")},
    {"max.partition.fetch.bytes",
     msg("The most bytes of one partition in a fetch response. A larger first batch still comes.")},
    {"max.poll.interval.ms",
     msg("The longest time between two polls. After it, the member leaves its group.")},
    {"max.poll.records", msg("The most records that one poll returns.")},
    {"partition.assignment.strategy",
     msg("The assignors of a classic group. They also make its rebalances eager or cooperative.")},
    {"session.timeout.ms",
     msg("How long a member of a classic group may send no heartbeat before it is removed.")},
    {"share.acknowledgement.mode", msg("Whether the next poll accepts the records (implicit), or "
                                       "the application acknowledges each.")},
    {"share.acquire.mode",
     msg("Whether a share fetch may exceed max.poll.records to finish a batch.")},
};

constexpr SettingMeaning topic_meanings[] = {
    {"cleanup.policy",
     msg("Whether old records are deleted by age and size, or compacted to the last of each key.")},
    {"compression.type",
     msg("The codec in which batches are stored. With producer, they stay as they were sent.")},
    {"delete.retention.ms", msg("How long compaction keeps a tombstone.")},
    {"file.delete.delay.ms", msg("How long a deleted segment's files stay on the disk.")},
    {"flush.messages", msg("The log is fsynced after this many records. With 1, an acked record "
                           "survives a power loss.")},
    {"flush.ms", msg("The log is fsynced if its last fsync is this old.")},
    {"follower.replication.throttled.replicas",
     msg("The replicas whose fetches are throttled on the follower.")},
    {"index.interval.bytes", msg("The bytes of log between two index entries.")},
    {"leader.replication.throttled.replicas",
     msg("The replicas whose replication is throttled on the leader.")},
    {"max.compaction.lag.ms", msg("The longest time until a record can be compacted.")},
    {"max.message.bytes", msg("The largest batch that the topic accepts.")},
    {"message.timestamp.after.max.ms",
     msg("How far a record's timestamp may be ahead of the broker's clock.")},
    {"message.timestamp.before.max.ms",
     msg("How far a record's timestamp may be behind the broker's clock.")},
    {"message.timestamp.type",
     msg("Whether the producer or the broker sets a record's timestamp.")},
    {"min.cleanable.dirty.ratio",
     msg("The share of the log that must be uncompacted before compaction starts.")},
    {"min.compaction.lag.ms", msg("How long a new record is safe from compaction.")},
    {"min.insync.replicas",
     msg("How many replicas must be in sync before a write with acks=all is accepted.")},
    {"retention.bytes",
     msg("The size above which a partition's oldest segments are deleted; -1 means no limit.")},
    {"retention.ms",
     msg("How long records are kept, whether or not they were consumed; -1 means forever.")},
    {"segment.bytes", msg("The size at which a new segment starts.")},
    {"segment.index.bytes",
     msg("The largest index of a segment. When it is full, a new segment starts.")},
    {"segment.jitter.ms", msg("The most that is randomly subtracted from segment.ms.")},
    {"segment.ms", msg("The age at which a new segment starts.")},
    {"unclean.leader.election.enable",
     msg("A replica outside the ISR may become the leader, which can lose acked records.")},
};

constexpr SettingMeaning shared_meanings[] = {
    {"bootstrap.servers", msg("The brokers that the client first asks for metadata.")},
    {"compression.gzip.level", msg("The compression level of gzip.")},
    {"compression.lz4.level", msg("The compression level of LZ4.")},
    {"compression.zstd.level", msg("The compression level of Zstandard.")},
    {"fetch.max.bytes",
     msg("The most bytes in a fetch response. A larger first batch still comes.")},
    {"metadata.max.age.ms", msg("How often the client refreshes its metadata without a cause.")},
    {"metadata.recovery.rebootstrap.trigger.ms",
     msg("How long the client goes without metadata before it returns to bootstrap.servers.")},
    {"metadata.recovery.strategy",
     msg("Whether the client returns to bootstrap.servers when no known broker responds.")},
    {"reconnect.backoff.ms", msg("The first wait before connecting to a broker again.")},
    {"request.timeout.ms",
     msg("How long the client waits for a response before it closes the connection.")},
    {"retry.backoff.ms", msg("The first wait before a failed request is retried.")},
    {"socket.connection.setup.timeout.ms", msg("The first time limit for opening a connection.")},
};

constexpr SettingMeaning key_meanings[] = {
    {"assign", msg("The partitions that it consumes, without a group's assignment.")},
    {"brokers", msg("The number of brokers, or a list of them.")},
    {"commit",
     msg("When offsets are committed. Before the work, a crash skips records; after it, a crash "
         "repeats them.")},
    {"controllers", msg("The number of KRaft controllers. A majority must be running.")},
    {"count", msg("The number of records that it sends.")},
    {"duration", msg("The longest time before the run settles.")},
    {"effect", msg("The name of the side effect that processing a record has.")},
    {"emit", msg("The topic that gets a result for each processed record.")},
    {"every", msg("The time between two records.")},
    {"expect", msg("The guarantees and results that the run must have.")},
    {"instances", msg("The number of its instances.")},
    {"key", msg("The key of its records. {{n}} is a record's number.")},
    {"on.error", msg("What it does when processing fails.")},
    {"on.failure", msg("What it does when a send fails after the last retry.")},
    {"on.restart", msg("What it sends after a restart.")},
    {"partitions", msg("The number of partitions, each with its own order.")},
    {"profile", msg("The client library whose defaults and behavior apply.")},
    {"replicas", msg("The brokers of each partition, the preferred leader first.")},
    {"replication.factor", msg("The number of replicas of each partition.")},
    {"seed", msg("Decides every random choice. One seed always gives the same run.")},
    {"send", msg("The records that it sends.")},
    {"sink", msg("The database that side effects are written to, and its check for duplicates.")},
    {"start", msg("When its process starts.")},
    {"subscribe", msg("The topics that it consumes as a member of its group.")},
    {"takes", msg("The time to process one record.")},
    {"threads", msg("Its worker threads, and how records are assigned to them.")},
    {"topic", msg("The topic that it sends to.")},
    {"until", msg("What ends the run: quiet, when the clients have finished, or an event.")},
    {"value", msg("The value of its records. {{n}} is a record's number.")},
    {"version", msg("The release of Kafka whose behavior is simulated.")},
};

std::string listed_in(std::span<const SettingMeaning> table, std::string_view name,
                      const Speech& say) {
    const auto found = std::ranges::find(table, name, &SettingMeaning::name);
    return found == table.end() ? "" : say(found->text);
}

std::string listed_for(ConfigRole role, std::string_view name, const Speech& say) {
    using Table = std::span<const SettingMeaning>;
    const std::string own = listed_in(role == ConfigRole::broker     ? Table(broker_meanings)
                                      : role == ConfigRole::topic    ? Table(topic_meanings)
                                      : role == ConfigRole::producer ? Table(producer_meanings)
                                                                     : Table(consumer_meanings),
                                      name, say);
    return own.empty() ? listed_in(shared_meanings, name, say) : own;
}

/// For the settings that each coordinator has for its own topic.
std::string internal_topic_meaning(std::string_view name, const Speech& say) {
    constexpr std::pair<std::string_view, std::string_view> topics[] = {
        {"offsets.topic.", "__consumer_offsets"},
        {"transaction.state.log.", "__transaction_state"},
        {"share.coordinator.state.topic.", "__share_group_state"}};
    for (const auto& [prefix, topic] : topics) {
        if (!name.starts_with(prefix)) continue;
        name.remove_prefix(prefix.size());
        const std::string what =
            name == "min.isr" ? listed_for(ConfigRole::topic, "min.insync.replicas", say)
            : name == "segment.bytes"
                ? listed_for(ConfigRole::topic, name, say)
                : listed_in(key_meanings, name == "num.partitions" ? "partitions" : name, say);
        return what.empty() ? "" : say("For the topic {}: {}", topic, what);
    }
    return {};
}

}  // namespace

std::string meaning_of(ConfigRole role, std::string_view name, std::string_view language) {
    const Speech say(language);
    if (std::string own = listed_for(role, name, say); !own.empty()) return own;
    if (role == ConfigRole::broker) {
        if (const std::string_view own = core::config_synonym(ConfigRole::topic, name);
            !own.empty())
            return say("{1} Topics inherit it as {0}.", own,
                       listed_for(ConfigRole::topic, own, say));
        if (std::string own = internal_topic_meaning(name, say); !own.empty()) return own;
    }
    // A limit has the name of what it limits, with `.min` or `.max` in it.
    for (const std::string_view bound : {".min.", ".max."}) {
        const std::size_t at = name.find(bound);
        if (at == std::string_view::npos) continue;
        const std::string limited = std::string(name).erase(at, bound.size() - 1);
        if (listed_for(role, limited, say).empty()) continue;
        if (name.ends_with(".max.ms"))
            return say("The limit up to which {} grows after repeated failures.", limited);
        return bound == ".min." ? say("The lowest allowed {}.", limited)
                                : say("The highest allowed {}.", limited);
    }
    return {};
}

std::string meaning_of_key(std::string_view name, std::string_view language) {
    return listed_in(key_meanings, name, Speech(language));
}

}  // namespace brokerscope::sim
