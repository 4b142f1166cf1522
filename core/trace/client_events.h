#pragma once
// What producers, consumers and the applications around them do, and what an audit finds.

#include "core/base/api_key.h"
#include "core/base/error_code.h"
#include "core/base/time.h"
#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

/// How a batch ended that was not acknowledged.
enum class Outcome : std::uint8_t { failed, unknown };
constexpr std::string_view name_of(Outcome outcome) {
    return outcome == Outcome::failed ? "failed" : "unknown";
}

/// An application made a business record, before it called send(). `key`: hash64 of the record's
/// key, 0 without one; `number`: its place in the business order over all clients, 0 where there is
/// none.
struct RecordMade {
    static constexpr std::string_view kind_name = "record.made";
    EVENT_FIELDS(
        (RecordNumber, record)
        (std::uint64_t, key)
        (std::int64_t, number)
    )
};

/// The business record that was just made has a key and no value: where the log is compacted it
/// deletes what the key had.
struct TombstoneMade {
    static constexpr std::string_view kind_name = "tombstone.made";
    EVENT_FIELDS(
        (RecordNumber, record)
    )
};

/// An application called send() for `count` records in a row; they went into `batch` from `index`
/// on.
struct RecordSent {
    static constexpr std::string_view kind_name = "record.sent";
    EVENT_FIELDS(
        (Partition, partition)
        (RecordNumber, record)
        (std::int32_t, count)
        (BatchNumber, batch)
        (std::int32_t, index)
    )
};

/// send() failed at once for `count` records: they never reached a batch.
struct RecordRefused {
    static constexpr std::string_view kind_name = "record.refused";
    EVENT_FIELDS(
        (RecordNumber, record)
        (std::int32_t, count)
        (core::ErrorCode, error)
    )
};

/// A producer put a batch into a Produce request; `attempt` counts from 1.
struct BatchSent {
    static constexpr std::string_view kind_name = "batch.sent";
    EVENT_FIELDS(
        (Partition, partition)
        (BatchNumber, batch)
        (std::int32_t, attempt, 1)
        (Name, to)
        (std::int32_t, correlation_id)
        (std::int32_t, count)
        (std::int32_t, bytes)
        (ContentHash, content)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (Sequence, base_sequence)
    )
};

/// A producer will send a batch again because of `error`.
struct BatchRetried {
    static constexpr std::string_view kind_name = "batch.retried";
    EVENT_FIELDS(
        (Partition, partition)
        (BatchNumber, batch)
        (std::int32_t, attempt, 1)
        (core::ErrorCode, error)
    )
};

/// A producer cut a batch that was too large for the broker: its records from `index` on, `count`
/// of them, are in batch `into` from now on.
struct BatchSplit {
    static constexpr std::string_view kind_name = "batch.split";
    EVENT_FIELDS(
        (Partition, partition)
        (BatchNumber, batch)
        (std::int32_t, index)
        (std::int32_t, count)
        (BatchNumber, into)
    )
};

/// A producer told its application that a batch succeeded; `base_offset` -1: acks=0, nobody
/// knows.
struct BatchAcknowledged {
    static constexpr std::string_view kind_name = "batch.acknowledged";
    EVENT_FIELDS(
        (Partition, partition)
        (BatchNumber, batch)
        (Offset, base_offset)
        (std::int32_t, count)
    )
};

/// A producer gave a batch up. `failed`: certainly not written; `unknown`: nobody can say.
struct BatchFailed {
    static constexpr std::string_view kind_name = "batch.failed";
    EVENT_FIELDS(
        (Partition, partition)
        (BatchNumber, batch)
        (std::int32_t, count)
        (core::ErrorCode, error)
        (Outcome, outcome, Outcome::failed)
    )
};

/// A producer got its producer id, or a new epoch of it.
struct ProducerIdentified {
    static constexpr std::string_view kind_name = "producer.identified";
    EVENT_FIELDS(
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
    )
};

/// A client's metadata names another leader; -1: none.
struct LeaderLearned {
    static constexpr std::string_view kind_name = "leader.learned";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerId, leader)
        (LeaderEpoch, epoch)
    )
};

/// An application noticed that records were given up and told somebody.
struct AlarmRaised {
    static constexpr std::string_view kind_name = "alarm.raised";
    EVENT_FIELDS(
        (RecordNumber, record)
        (std::int32_t, count)
    )
};

/// An application ended itself because of an error: Kafka's, or (none) its own over a record.
struct ApplicationStopped {
    static constexpr std::string_view kind_name = "application.stopped";
    EVENT_FIELDS(
        (core::ErrorCode, error)
    )
};

/// A consumer handed `count` records from `offset` on to its application; they lie in the batch
/// at `batch_offset` with this content, from place `index` on, as it was written.
struct RecordPolled {
    static constexpr std::string_view kind_name = "record.polled";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
        (std::int32_t, count)
        (Offset, batch_offset)
        (std::int32_t, index)
        (ContentHash, content)
        (LeaderEpoch, epoch)
    )
};

/// A consumer set its position by its reset policy (`earliest`, `latest`) or by `assign`; `from`
/// -1: it had none.
struct PositionReset {
    static constexpr std::string_view kind_name = "position.reset";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, from)
        (Offset, to)
        (Name, policy)
    )
};

/// A worker of an application began to process a record.
struct RecordTaken {
    static constexpr std::string_view kind_name = "record.taken";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
        (std::int32_t, worker)
    )
};

/// A worker finished a record; `failed`: without success.
struct RecordProcessed {
    static constexpr std::string_view kind_name = "record.processed";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
        (std::int32_t, worker)
        (bool, failed)
    )
};

/// A side effect happened for a record.
struct RecordEffect {
    static constexpr std::string_view kind_name = "record.effect";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
        (Name, effect)
        (std::int32_t, worker)
    )
};

/// After the end: what can still be read of a partition, batch by batch, from its leader.
struct AuditRead {
    static constexpr std::string_view kind_name = "audit.read";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, base_offset)
        (std::int32_t, count)
        (ContentHash, content)
        (LeaderEpoch, epoch)
        (bool, control)
    )
};

/// After the end: the whole of a partition was read; `leader` -1: it could not be read.
struct AuditEnded {
    static constexpr std::string_view kind_name = "audit.ended";
    EVENT_FIELDS(
        (Partition, partition)
        (BrokerId, leader)
        (Offset, log_start_offset)
        (Offset, hw)
    )
};

}  // namespace brokerscope::core::trace
