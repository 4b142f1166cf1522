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
    std::int64_t transaction = 0;
    Name transactional_id;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    static void fields(auto& self, auto&& visit) {
        visit("transaction", self.transaction);
        visit("transactional_id", self.transactional_id);
        visit("producer_id", self.producer_id);
        visit("producer_epoch", self.producer_epoch);
    }
};

/// An application added a group's offset to its transaction.
struct TxnOffsetSent {
    static constexpr std::string_view kind_name = "txn.offset.sent";
    std::int64_t transaction = 0;
    Name group;
    Partition partition;
    Offset offset;
    static void fields(auto& self, auto&& visit) {
        visit("transaction", self.transaction);
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
    }
};

/// An application asked its producer to commit or abort.
struct TxnEnding {
    static constexpr std::string_view kind_name = "txn.ending";
    std::int64_t transaction = 0;
    bool commit = false;
    static void fields(auto& self, auto&& visit) {
        visit("transaction", self.transaction);
        visit("commit", self.commit);
    }
};

/// A producer told its application that the commit or abort succeeded.
struct TxnEnded {
    static constexpr std::string_view kind_name = "txn.ended";
    std::int64_t transaction = 0;
    bool commit = false;
    static void fields(auto& self, auto&& visit) {
        visit("transaction", self.transaction);
        visit("commit", self.commit);
    }
};

/// A producer can only abort its transaction, or (`fatal`) can do nothing more. `transaction` is 0
/// outside of one.
struct TxnFailed {
    static constexpr std::string_view kind_name = "txn.failed";
    std::int64_t transaction = 0;
    core::ErrorCode error = core::ErrorCode::none;
    bool fatal = false;
    static void fields(auto& self, auto&& visit) {
        visit("transaction", self.transaction);
        visit("error", self.error);
        visit("fatal", self.fatal);
    }
};

/// A coordinator's change to a transactional ID was committed to `__transaction_state`. `client`
/// asked for it, if anyone did.
struct TxnChanged {
    static constexpr std::string_view kind_name = "txn.changed";
    Name transactional_id;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    TxnState state = TxnState::empty;
    TxnCause cause = TxnCause::request;
    Name client;
    static void fields(auto& self, auto&& visit) {
        visit("transactional_id", self.transactional_id);
        visit("producer_id", self.producer_id);
        visit("producer_epoch", self.producer_epoch);
        visit("state", self.state);
        visit("cause", self.cause);
        visit("client", self.client);
    }
};

/// A coordinator knows that the transaction needs a marker in `partition`. It follows its
/// `txn.changed`.
struct TxnPartitionAdded {
    static constexpr std::string_view kind_name = "txn.partition.added";
    Name transactional_id;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    Partition partition;
    static void fields(auto& self, auto&& visit) {
        visit("transactional_id", self.transactional_id);
        visit("producer_id", self.producer_id);
        visit("producer_epoch", self.producer_epoch);
        visit("partition", self.partition);
    }
};

/// A coordinator rejected a request with an error that a retry cannot fix.
struct TxnRejected {
    static constexpr std::string_view kind_name = "txn.rejected";
    Name transactional_id;
    Name client;
    core::ApiKey api = core::ApiKey::none;
    ProducerEpoch producer_epoch;
    ProducerEpoch current_epoch;
    core::ErrorCode error = core::ErrorCode::none;
    static void fields(auto& self, auto&& visit) {
        visit("transactional_id", self.transactional_id);
        visit("client", self.client);
        visit("api", self.api);
        visit("producer_epoch", self.producer_epoch);
        visit("current_epoch", self.current_epoch);
        visit("error", self.error);
    }
};

/// A replica appended the first batch of a transaction. It follows that `batch.appended`.
struct TxnOpened {
    static constexpr std::string_view kind_name = "txn.opened";
    Partition partition;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    Offset first_offset;
    Role role = Role::leader;
    static void fields(auto& self, auto&& visit) {
        visit("partition", self.partition);
        visit("producer_id", self.producer_id);
        visit("producer_epoch", self.producer_epoch);
        visit("first_offset", self.first_offset);
        visit("role", self.role);
    }
};

/// A group coordinator appended an offset that waits for its transaction's marker. It follows that
/// `batch.appended`.
struct TxnOffsetStored {
    static constexpr std::string_view kind_name = "txn.offset.stored";
    Name group;
    Partition partition;
    Offset offset;
    ProducerId producer_id;
    Name client;
    static void fields(auto& self, auto&& visit) {
        visit("group", self.group);
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("producer_id", self.producer_id);
        visit("client", self.client);
    }
};

/// A replica appended a commit or abort marker, which decides the producer's records from
/// `first_offset` on; -1 if none were open. It follows that `batch.appended`.
struct MarkerAppended {
    static constexpr std::string_view kind_name = "marker.appended";
    Partition partition;
    Offset offset;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    bool commit = false;
    std::int32_t coordinator_epoch = 0;
    Offset first_offset;
    ContentHash content;
    Role role = Role::leader;
    static void fields(auto& self, auto&& visit) {
        visit("partition", self.partition);
        visit("offset", self.offset);
        visit("producer_id", self.producer_id);
        visit("producer_epoch", self.producer_epoch);
        visit("commit", self.commit);
        visit("coordinator_epoch", self.coordinator_epoch);
        visit("first_offset", self.first_offset);
        visit("content", self.content);
        visit("role", self.role);
    }
};

/// A leader rejected a marker because its producer epoch or coordinator epoch is stale.
struct MarkerRejected {
    static constexpr std::string_view kind_name = "marker.rejected";
    Partition partition;
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    bool commit = false;
    core::ErrorCode error = core::ErrorCode::none;
    static void fields(auto& self, auto&& visit) {
        visit("partition", self.partition);
        visit("producer_id", self.producer_id);
        visit("producer_epoch", self.producer_epoch);
        visit("commit", self.commit);
        visit("error", self.error);
    }
};

/// A transaction holds a leader's last stable offset at `lso`. If `lso` equals `hw`, none does any
/// more, and it follows the high watermark again.
struct LsoChanged {
    static constexpr std::string_view kind_name = "lso.changed";
    Partition partition;
    Offset lso;
    Offset hw;
    static void fields(auto& self, auto&& visit) {
        visit("partition", self.partition);
        visit("lso", self.lso);
        visit("hw", self.hw);
    }
};

/// A consumer moved its position from `from` to `to` past markers and, with read_committed, records
/// of aborted transactions.
struct TxnSkipped {
    static constexpr std::string_view kind_name = "txn.skipped";
    Partition partition;
    Offset from;
    Offset to;
    static void fields(auto& self, auto&& visit) {
        visit("partition", self.partition);
        visit("from", self.from);
        visit("to", self.to);
    }
};

}  // namespace brokerscope::core::trace
