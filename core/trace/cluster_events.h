#pragma once
// What brokers and controllers do.

#include "core/base/api_key.h"
#include "core/base/error_code.h"
#include "core/base/time.h"
#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

/// In which part a replica wrote or moved.
enum class Role : std::uint8_t { leader, follower };
constexpr std::string_view name_of(Role role) {
    return role == Role::leader ? "leader" : "follower";
}

/// Why a log begins later than before (Kafka's LogStartOffsetIncrementReason): its oldest segment
/// is too old, the log too large, somebody asked for it, or its leader's begins there.
enum class StartMove : std::uint8_t { time, size, request, leader };
constexpr std::string_view name_of(StartMove reason) {
    constexpr std::string_view names[] = {"retention.ms", "retention.bytes", "delete-records",
                                          "leader"};
    return names[static_cast<std::size_t>(reason)];
}

/// The controller took a broker into the cluster, fenced at first.
struct BrokerRegistered {
    static constexpr std::string_view kind_name = "broker.registered";
    EVENT_FIELDS(
        (BrokerId, broker)
        (BrokerEpoch, broker_epoch)
    )
};

/// The controller no longer counts on a broker: it may neither lead nor be in sync.
struct BrokerFenced {
    static constexpr std::string_view kind_name = "broker.fenced";
    EVENT_FIELDS(
        (BrokerId, broker)
    )
};

/// The controller counts on a broker again.
struct BrokerUnfenced {
    static constexpr std::string_view kind_name = "broker.unfenced";
    EVENT_FIELDS(
        (BrokerId, broker)
    )
};

/// The controller made a topic.
struct TopicCreated {
    static constexpr std::string_view kind_name = "topic.created";
    EVENT_FIELDS(
        (Name, topic)
        (std::int32_t, partitions)
        (std::int32_t, replication_factor)
    )
};

/// The controller deleted a topic. Its replicas are still there until their brokers hear of it.
struct TopicDeleted {
    static constexpr std::string_view kind_name = "topic.deleted";
    EVENT_FIELDS(
        (Name, topic)
    )
};

/// The controller chose a partition's leader; `leader` -1: nobody can lead. `first`: the leader
/// of a new partition.
struct LeaderElected {
    static constexpr std::string_view kind_name = "leader.elected";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerId, leader)
        (LeaderEpoch, epoch)
        (PartitionEpoch, partition_epoch)
        (bool, unclean)
        (bool, first)
        (BrokerList, isr)
    )
};

/// The controller took one replica out of a partition's in-sync replicas; `isr` is what remains.
struct IsrShrunk {
    static constexpr std::string_view kind_name = "isr.shrunk";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerId, removed)
        (PartitionEpoch, partition_epoch)
        (BrokerList, isr)
    )
};

/// The controller took one replica into a partition's in-sync replicas.
struct IsrExpanded {
    static constexpr std::string_view kind_name = "isr.expanded";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerId, added)
        (PartitionEpoch, partition_epoch)
        (BrokerList, isr)
    )
};

/// A leader asks the controller for another ISR.
struct IsrProposed {
    static constexpr std::string_view kind_name = "isr.proposed";
    EVENT_FIELDS(
        (Partition, partition)
        (LeaderEpoch, epoch)
        (BrokerList, isr)
    )
};

/// A leader acts by an ISR that the controller has committed.
struct IsrAdopted {
    static constexpr std::string_view kind_name = "isr.adopted";
    EVENT_FIELDS(
        (Partition, partition)
        (LeaderEpoch, epoch)
        (PartitionEpoch, partition_epoch)
        (BrokerList, isr)
    )
};

/// A broker begins to lead a partition.
struct LeaderStarted {
    static constexpr std::string_view kind_name = "leader.started";
    EVENT_FIELDS(
        (Partition, partition)
        (LeaderEpoch, epoch)
        (Offset, log_end_offset)
        (Offset, hw)
        (BrokerList, isr)
    )
};

/// A broker begins to follow `leader`; -1: there is none.
struct FollowerStarted {
    static constexpr std::string_view kind_name = "follower.started";
    EVENT_FIELDS(
        (Partition, partition)
        (LeaderEpoch, epoch)
        (BrokerId, leader)
        (Offset, log_end_offset)
        (Offset, hw)
    )
};

/// A batch was written to a replica's log at [base_offset, base_offset + count).
struct BatchAppended {
    static constexpr std::string_view kind_name = "batch.appended";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, base_offset)
        (std::int32_t, count)
        (LeaderEpoch, epoch)
        (std::int32_t, bytes)
        (ContentHash, content)
        (Role, role, Role::leader)
        (bool, control)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (Sequence, base_sequence)
    )
};

/// A leader recognised a batch that it has already; the answer names its first offset.
struct BatchDeduplicated {
    static constexpr std::string_view kind_name = "batch.deduplicated";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, base_offset)
        (std::int32_t, count)
        (ProducerId, producer_id)
        (Sequence, base_sequence)
    )
};

/// A leader refused a batch; nothing was written.
struct BatchRejected {
    static constexpr std::string_view kind_name = "batch.rejected";
    EVENT_FIELDS(
        (Partition, partition)
        (core::ErrorCode, error)
        (std::int32_t, count)
        (ProducerId, producer_id)
        (Sequence, base_sequence)
    )
};

/// A leader dealt with one partition of a Produce request: written at `base_offset`, recognised as
/// written there before (`duplicate`), or refused with `error`.
struct ProduceHandled {
    static constexpr std::string_view kind_name = "produce.handled";
    EVENT_FIELDS(
        (Partition, partition)
        (Name, client)
        (std::int32_t, correlation_id)
        (Offset, base_offset)
        (std::int32_t, count)
        (bool, duplicate)
        (core::ErrorCode, error)
    )
};

/// A broker decided its answer to one partition of a Produce request.
struct ProduceAnswered {
    static constexpr std::string_view kind_name = "produce.answered";
    EVENT_FIELDS(
        (Partition, partition)
        (Name, client)
        (std::int32_t, correlation_id)
        (core::ErrorCode, error)
        (Offset, base_offset)
    )
};

/// A broker keeps a request until it can be answered or its wait is over.
struct RequestParked {
    static constexpr std::string_view kind_name = "request.parked";
    EVENT_FIELDS(
        (Name, client)
        (core::ApiKey, api, core::ApiKey::none)
        (std::int32_t, correlation_id)
    )
};

/// A broker could not read a request, and closed its connection: nothing else would be heard.
/// `version` is the one that the sender claims.
struct RequestRejected {
    static constexpr std::string_view kind_name = "request.rejected";
    EVENT_FIELDS(
        (Name, client)
        (core::ApiKey, api, core::ApiKey::none)
        (std::int32_t, version)
        (std::int32_t, correlation_id)
        (Name, reason)
    )
};

/// What a client may have so much of a second: bytes that it sends, bytes that it reads, time that
/// its requests take.
enum class QuotaKind : std::uint8_t { produce, fetch, request };
constexpr std::string_view name_of(QuotaKind kind) {
    constexpr std::string_view names[] = {"produce", "fetch", "request"};
    return names[static_cast<std::size_t>(kind)];
}

/// A client has had more than a quota allows: its broker answers, and reads nothing more from that
/// connection for so long (KIP-219).
struct ClientThrottled {
    static constexpr std::string_view kind_name = "client.throttled";
    EVENT_FIELDS(
        (Name, client)
        (core::ApiKey, api, core::ApiKey::none)
        (std::int32_t, correlation_id)
        (QuotaKind, quota, QuotaKind::produce)
        (std::int32_t, throttle_time_ms)
    )
};

/// A replica's high watermark rose: everything below `hw` is committed, as far as it knows.
struct HwAdvanced {
    static constexpr std::string_view kind_name = "hw.advanced";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, hw)
        (Offset, log_end_offset)
        (Role, role, Role::leader)
    )
};

/// A follower took over a lower high watermark: its new leader does not know yet that more is
/// committed.
struct HwLowered {
    static constexpr std::string_view kind_name = "hw.lowered";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, hw)
        (Offset, from)
    )
};

/// A replica cut its log: [to, from) is gone from it.
struct LogTruncated {
    static constexpr std::string_view kind_name = "log.truncated";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, to)
        (Offset, from)
        (Offset, hw)
    )
};

/// A replica's log begins at `log_start_offset`: the records [from, log_start_offset) were kept for
/// as long as they had to be, and nobody reads them any more.
struct LogStartAdvanced {
    static constexpr std::string_view kind_name = "log.start.advanced";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, log_start_offset)
        (Offset, from)
        (StartMove, reason, StartMove::time)
    )
};

/// What a replica stores for the offsets [from, to) takes less room than before: its files were
/// removed, or hold only what is still needed.
struct LogShrunk {
    static constexpr std::string_view kind_name = "log.shrunk";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, from)
        (Offset, to)
        (std::int64_t, bytes_before)
        (std::int64_t, bytes_after)
    )
};

/// Compaction removed the records [from, to) of a replica's log: each had a later one of its key,
/// or was a tombstone for long enough. They lay in the batch at `batch_offset` with this content;
/// what is left of it has the content `left`, 0 if nothing is.
struct RecordsCompacted {
    static constexpr std::string_view kind_name = "records.compacted";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, batch_offset)
        (Offset, from)
        (Offset, to)
        (ContentHash, content)
        (ContentHash, left)
    )
};

/// A leader compressed a batch anew, because its topic wants another codec than its producer chose.
/// It came in `bytes_before` bytes with this content; what goes to `base_offset` of the log are the
/// same records in `bytes_after` bytes with the content `stored`.
struct BatchRecompressed {
    static constexpr std::string_view kind_name = "batch.recompressed";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, base_offset)
        (std::int32_t, count)
        (ContentHash, content)
        (ContentHash, stored)
        (std::int32_t, bytes_before)
        (std::int32_t, bytes_after)
    )
};

/// A broker opened a log; `cut_bytes` at its end were no valid batch.
struct LogRecovered {
    static constexpr std::string_view kind_name = "log.recovered";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, log_start_offset)
        (Offset, log_end_offset)
        (Offset, hw)
        (std::int64_t, cut_bytes)
        (bool, clean)
    )
};

/// A broker's disk has failed: it uses this log directory no more. It halts if no other is left, or
/// if the metadata log lies there.
struct LogDirFailed {
    static constexpr std::string_view kind_name = "log.dir.failed";
    EVENT_FIELDS(
        (Name, directory)  ///< empty: the only one
        (bool, halts)
    )
};

/// The log directory of a replica has failed: its broker serves it no more until it starts again.
struct ReplicaOffline {
    static constexpr std::string_view kind_name = "replica.offline";
    EVENT_FIELDS(
        (Partition, partition)
    )
};

/// A broker removed a log that is no longer its own: the topic was deleted, or the replica moved.
struct LogDeleted {
    static constexpr std::string_view kind_name = "log.deleted";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, log_end_offset)
    )
};

/// A log forgot `count` producers that it had not heard of for `producer.id.expiration.ms`: it no
/// longer recognises what they send again.
struct ProducersExpired {
    static constexpr std::string_view kind_name = "producers.expired";
    EVENT_FIELDS(
        (Partition, partition)
        (std::int32_t, count)
    )
};

/// A log began a new segment.
struct SegmentRolled {
    static constexpr std::string_view kind_name = "segment.rolled";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, base_offset)
    )
};

/// A broker synced a log below `offset`.
struct LogFlushed {
    static constexpr std::string_view kind_name = "log.flushed";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
    )
};

/// What a replica holds, in a few words: the hash of its log from `hashed_from` on, which is all
/// that this process has read or written of it (Log::hash_between), and that of its producer
/// states.
struct StateDigest {
    static constexpr std::string_view kind_name = "state.digest";
    EVENT_FIELDS(
        (Partition, partition)
        (Role, role, Role::leader)
        (LeaderEpoch, epoch)
        (Offset, log_start_offset)
        (Offset, hw)
        (Offset, log_end_offset)
        (Offset, hashed_from)
        (std::uint64_t, log_hash)
        (std::uint64_t, producers_hash)
        (std::int32_t, producers)
    )
};

}  // namespace brokerscope::core::trace
