#pragma once
// A broker's part as transaction coordinator: one shard for each partition of `__transaction_state`
// that it leads.

#include "core/coordinator/coordinator_shards.h"
#include "core/protocol/transactions/list_transactions.h"
#include "core/transaction/transaction_shard.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <string_view>
#include <utility>

namespace brokerscope::core {

class TransactionCoordinator {
public:
    /// `partition_count` tells how many partitions `__transaction_state` has.
    TransactionCoordinator(TransactionContext context,
                           std::function<std::int32_t()> partition_count)
        : context_(std::move(context)),
          shards_(transaction_state_topic, std::move(partition_count)) {}

    /// A partition's role changed, or its high watermark moved; those of other topics are ignored.
    /// Unlike a group coordinator, it reloads in every leader epoch (`onElection` in
    /// TransactionCoordinator.scala).
    void on_role(Partition& partition) {
        shards_.unload(partition);
        shards_.on_role(context_, partition);
    }
    void on_watermark(Partition& partition) { shards_.on_watermark(partition); }
    /// The process ends, so no request gets a response.
    void stop() { shards_.clear(); }

    /// Errors: INVALID_REQUEST for an empty ID, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS.
    std::expected<TransactionShard*, ErrorCode> shard_of(std::string_view transactional_id) const;
    bool is_valid_timeout(std::int32_t timeout_ms) const;
    ListTransactionsResponse list(const ListTransactionsRequest& request) const;

private:
    TransactionContext context_;
    CoordinatorShards<TransactionShard> shards_;
};

}  // namespace brokerscope::core
