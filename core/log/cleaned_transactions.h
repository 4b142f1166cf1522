#pragma once
// Follows transactions while the cleaner reads a log in order. The records of an aborted
// transaction can go, and so can a marker once its transaction has no batches left
// (CleanedTransactionMetadata.java).

#include "core/log/indexes/transaction_index.h"
#include "core/record/batch.h"

#include <cstddef>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::core {

class CleanedTransactions {
public:
    CleanedTransactions() = default;
    explicit CleanedTransactions(std::vector<AbortedTxn> aborted);

    /// Is this an aborted batch, or a marker that decides nothing any more? Call it for every
    /// batch, in order.
    bool is_discardable(const BatchView& batch);
    /// The index entries of the abort markers since the last call that are still needed.
    std::vector<AbortedTxn> take_kept() { return std::exchange(kept_, {}); }

private:
    std::vector<AbortedTxn> aborted_;  ///< by first offset
    std::size_t begun_ = 0;
    std::map<ProducerId, AbortedTxn> aborting_;
    std::set<ProducerId> with_batches_;  ///< since their last marker
    std::vector<AbortedTxn> kept_;
};

}  // namespace brokerscope::core
