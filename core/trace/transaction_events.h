#pragma once
// The events of transactions: at the producer, at its coordinator, and in the partitions' logs.
//
// A producer numbers its transactions from 1 in each life of its process. Brokers do not know that
// number: they know a transaction by its producer ID and epoch.

#include "core/base/api_key.h"
#include "core/base/error_code.h"
#include "core/trace/cluster_events.h"
#include "core/trace/field_types.h"

#include <cstdint>
#include <string_view>

namespace brokerscope::core::trace {

/// With the numbers that Kafka stores (TransactionState.java).
enum class TxnState : std::uint8_t {
    empty,
    ongoing,
    prepare_commit,
    prepare_abort,
    complete_commit,
    complete_abort,
    dead
};
constexpr std::string_view name_of(TxnState state) {
    switch (state) {
        case TxnState::empty: return "Empty";
        case TxnState::ongoing: return "Ongoing";
        case TxnState::prepare_commit: return "PrepareCommit";
        case TxnState::prepare_abort: return "PrepareAbort";
        case TxnState::complete_commit: return "CompleteCommit";
        case TxnState::complete_abort: return "CompleteAbort";
        case TxnState::dead: return "Dead";
    }
    return {};
}

/// Why a coordinator changed the state of a transactional ID.
enum class TxnCause : std::uint8_t {
    request,  ///< the producer asked, or a leader on its behalf
    fenced,   ///< a producer initialized the ID while a transaction was open
    timeout,  ///< transaction.timeout.ms
    markers,  ///< every partition has its marker
    expired,  ///< transactional.id.expiration.ms
    loaded,   ///< no change: a new coordinator read this state from its log
};
constexpr std::string_view name_of(TxnCause cause) {
    switch (cause) {
        case TxnCause::request: return "request";
        case TxnCause::fenced: return "fenced";
        case TxnCause::timeout: return "timeout";
        case TxnCause::markers: return "markers";
        case TxnCause::expired: return "expired";
        case TxnCause::loaded: return "loaded";
    }
    return {};
}

/// An application began a transaction. What it sends from now on is part of it.
struct TxnBegun {
    static constexpr std::string_view kind_name = "txn.begun";
    EVENT_FIELDS(
        (std::int64_t, transaction)
        (Name, transactional_id)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
    )
};

/// An application added a group's offset to its transaction.
struct TxnOffsetSent {
    static constexpr std::string_view kind_name = "txn.offset.sent";
    EVENT_FIELDS(
        (std::int64_t, transaction)
        (Name, group)
        (Partition, partition)
        (Offset, offset)
    )
};

/// An application asked its producer to commit or abort.
struct TxnEnding {
    static constexpr std::string_view kind_name = "txn.ending";
    EVENT_FIELDS(
        (std::int64_t, transaction)
        (bool, commit)
    )
};

/// A producer told its application that the commit or abort succeeded.
struct TxnEnded {
    static constexpr std::string_view kind_name = "txn.ended";
    EVENT_FIELDS(
        (std::int64_t, transaction)
        (bool, commit)
    )
};

/// A producer can only abort its transaction, or (`fatal`) can do nothing more. `transaction` is 0
/// outside of one.
struct TxnFailed {
    static constexpr std::string_view kind_name = "txn.failed";
    EVENT_FIELDS(
        (std::int64_t, transaction)
        (core::ErrorCode, error)
        (bool, fatal)
    )
};

/// A coordinator's change to a transactional ID was committed to `__transaction_state`. `client`
/// asked for it, if anyone did.
struct TxnChanged {
    static constexpr std::string_view kind_name = "txn.changed";
    EVENT_FIELDS(
        (Name, transactional_id)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (TxnState, state, TxnState::empty)
        (TxnCause, cause, TxnCause::request)
        (Name, client)
    )
};

/// A coordinator knows that the transaction needs a marker in `partition`. It follows its
/// `txn.changed`.
struct TxnPartitionAdded {
    static constexpr std::string_view kind_name = "txn.partition.added";
    EVENT_FIELDS(
        (Name, transactional_id)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (Partition, partition)
    )
};

/// A coordinator rejected a request with an error that a retry cannot fix.
struct TxnRejected {
    static constexpr std::string_view kind_name = "txn.rejected";
    EVENT_FIELDS(
        (Name, transactional_id)
        (Name, client)
        (core::ApiKey, api, core::ApiKey::none)
        (ProducerEpoch, producer_epoch)
        (ProducerEpoch, current_epoch)
        (core::ErrorCode, error)
    )
};

/// A replica appended the first batch of a transaction. It follows that `batch.appended`.
struct TxnOpened {
    static constexpr std::string_view kind_name = "txn.opened";
    EVENT_FIELDS(
        (Partition, partition)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (Offset, first_offset)
        (Role, role, Role::leader)
    )
};

/// A group coordinator appended an offset that waits for its transaction's marker. It follows that
/// `batch.appended`.
struct TxnOffsetStored {
    static constexpr std::string_view kind_name = "txn.offset.stored";
    EVENT_FIELDS(
        (Name, group)
        (Partition, partition)
        (Offset, offset)
        (ProducerId, producer_id)
        (Name, client)
    )
};

/// A replica appended a commit or abort marker, which decides the producer's records from
/// `first_offset` on; -1 if none were open. It follows that `batch.appended`.
struct MarkerAppended {
    static constexpr std::string_view kind_name = "marker.appended";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (bool, commit)
        (std::int32_t, coordinator_epoch)
        (Offset, first_offset)
        (ContentHash, content)
        (Role, role, Role::leader)
    )
};

/// A leader rejected a marker because its producer epoch or coordinator epoch is stale.
struct MarkerRejected {
    static constexpr std::string_view kind_name = "marker.rejected";
    EVENT_FIELDS(
        (Partition, partition)
        (ProducerId, producer_id)
        (ProducerEpoch, producer_epoch)
        (bool, commit)
        (core::ErrorCode, error)
    )
};

/// A transaction holds a leader's last stable offset at `lso`. If `lso` equals `hw`, none does any
/// more, and it follows the high watermark again.
struct LsoChanged {
    static constexpr std::string_view kind_name = "lso.changed";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, lso)
        (Offset, hw)
    )
};

/// A consumer moved its position from `from` to `to` past markers and, with read_committed, records
/// of aborted transactions.
struct TxnSkipped {
    static constexpr std::string_view kind_name = "txn.skipped";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, from)
        (Offset, to)
    )
};

}  // namespace brokerscope::core::trace
