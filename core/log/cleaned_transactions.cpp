#include "core/log/cleaned_transactions.h"

#include <algorithm>

namespace brokerscope::core {

CleanedTransactions::CleanedTransactions(std::vector<AbortedTxn> aborted)
    : aborted_(std::move(aborted)) {
    std::ranges::stable_sort(aborted_, {}, &AbortedTxn::first_offset);
}

bool CleanedTransactions::is_discardable(const BatchView& batch) {
    if (!batch.is_transactional()) return false;
    for (; begun_ < aborted_.size() && aborted_[begun_].first_offset <= batch.last_offset();
         ++begun_)
        aborting_.insert_or_assign(aborted_[begun_].producer_id, aborted_[begun_]);
    const ProducerId producer = batch.producer_id();
    const auto aborting = aborting_.find(producer);
    const bool is_aborted =
        aborting != aborting_.end() && batch.base_offset() <= aborting->second.last_offset;
    if (!batch.is_control()) {
        with_batches_.insert(producer);
        return is_aborted;
    }
    const bool has_batches = with_batches_.erase(producer) > 0;
    if (is_aborted && has_batches) kept_.push_back(aborting->second);
    return !has_batches;
}

}  // namespace brokerscope::core
