#pragma once
// The changes that a transactional ID may go through, stated apart from the rules that decide them.
// The coordinator asserts them (TransactionState.VALID_PREVIOUS_STATES and
// TransactionMetadata.completeTransitionTo).

#include "core/transaction/transaction_metadata.h"

#include <algorithm>
#include <cstdint>

namespace brokerscope::core {

inline bool is_valid_transition(const TransactionMetadata& from, const TransactionMetadata& to) {
    const bool is_kept = to.producer == from.producer;
    const bool is_bumped =
        to.producer == TxnProducer{from.producer.id, bumped(from.producer.epoch)};
    const bool is_rotated =
        to.producer.epoch.value == 0 && from.producer.epoch.value >= INT16_MAX - 1;
    const bool is_open = from.state == TxnState::ongoing;
    const bool has_version_2 = to.client_version >= 2;
    const bool prepares = (has_version_2 ? is_bumped : is_kept) && to.partitions == from.partitions;
    const bool completes = (is_kept || is_rotated) && to.partitions.empty();
    switch (to.state) {
        case TxnState::empty: return from.is_idle() && (is_kept || is_bumped || is_rotated);
        case TxnState::ongoing:
            // A later start would postpone the timeout.
            return (from.is_idle() || (is_open && to.started == from.started)) && is_kept &&
                   std::ranges::includes(to.partitions, from.partitions);
        case TxnState::prepare_commit: return is_open && prepares;
        case TxnState::prepare_abort:
            return (is_open || (from.is_idle() && has_version_2)) && prepares;
        case TxnState::complete_commit: return from.state == TxnState::prepare_commit && completes;
        case TxnState::complete_abort: return from.state == TxnState::prepare_abort && completes;
        default: return false;  // an ID dies by a tombstone, which has no state
    }
}

}  // namespace brokerscope::core
