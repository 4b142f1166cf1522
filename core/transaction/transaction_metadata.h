#pragma once
// The state of one transactional ID, and the rules for changing it (TransactionMetadata.scala,
// TransactionCoordinator.scala). The rules are pure: the shard stores what they decide.
//
//   Empty ──add──▶ Ongoing ──end──▶ PrepareCommit ──markers──▶ CompleteCommit ─┐
//     ▲               │ ▲    └────▶ PrepareAbort  ──markers──▶ CompleteAbort  ─┤
//     │               │ └───────────────────────── add ────────────────────────┤
//     └───────────────┼────────────────────── InitProducerId ──────────────────┘
//                     └ timeout or InitProducerId: bump the epoch, then PrepareAbort

#include "core/base/error_code.h"
#include "core/base/time.h"
#include "core/protocol/transactions/transaction_records.h"
#include "core/trace/transaction_events.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>

namespace brokerscope::core {

using trace::TxnState;

struct TxnProducer {
    ProducerId id = no_producer_id;
    ProducerEpoch epoch{-1};
    friend bool operator==(const TxnProducer&, const TxnProducer&) = default;
};

struct TransactionMetadata {
    TxnProducer producer;
    TxnState state = TxnState::empty;
    std::int32_t timeout_ms = 0;
    PartitionSet partitions = {};
    WallTime started{-1};
    WallTime updated{-1};
    std::int16_t client_version = 0;  ///< 2: the producer's epoch is bumped at every end
    // Kafka 4.1 does not store these three, so a new coordinator does not know them.
    ProducerId previous_id = no_producer_id;
    ProducerId next_id = no_producer_id;  ///< after the epochs of `producer` are used up
    ProducerEpoch last_epoch{-1};         ///< before the producer's own bump, to recognize a retry

    bool is_preparing() const {
        return state == TxnState::prepare_commit || state == TxnState::prepare_abort;
    }
    /// No transaction is open or being ended.
    bool is_idle() const { return state != TxnState::ongoing && !is_preparing(); }

    TransactionLogValue stored() const;
    static std::optional<TransactionMetadata> from(const TransactionLogValue& value);
};

/// The state to store; nothing if the request succeeds without a change.
using TxnDecision = std::expected<std::optional<TransactionMetadata>, ErrorCode>;
using NextProducerId = std::function<std::expected<ProducerId, ErrorCode>()>;

/// What the rules need besides the request.
struct TxnSituation {
    const TransactionMetadata& current;
    bool is_pending = false;  ///< another change is not committed yet
    WallTime now;
    const NextProducerId& next_id;
};

/// InitProducerId. Nothing to store means that the open transaction has to be aborted first.
TxnDecision decide_init(const TxnSituation& at, std::int32_t timeout_ms,
                        std::optional<TxnProducer> expected);
TxnDecision decide_add(const TxnSituation& at, TxnProducer producer, const PartitionSet& partitions,
                       std::int16_t client_version);
/// The error for all partitions of a verification, if there is one.
ErrorCode check_verifiable(const TransactionMetadata& current, TxnProducer producer);
TxnDecision decide_end(const TxnSituation& at, TxnProducer producer, bool commit,
                       std::int16_t client_version);
/// PrepareCommit or PrepareAbort. Version 2 bumps the epoch.
TransactionMetadata prepared(const TransactionMetadata& current, bool commit,
                             std::int16_t client_version, WallTime now);
/// Pre: `current` is preparing.
TransactionMetadata completed(const TransactionMetadata& current, WallTime now);
ProducerEpoch bumped(ProducerEpoch epoch);

}  // namespace brokerscope::core
