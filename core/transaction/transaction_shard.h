#pragma once
// The transactional IDs of one partition of `__transaction_state`, on the broker that leads it
// (TransactionStateManager.scala).
//
// A change takes effect only when its record is committed. Until then, other requests for that ID
// get CONCURRENT_TRANSACTIONS. A commit succeeds as soon as PrepareCommit is stored: the markers
// follow, and if this broker fails, the next coordinator sends them.

#include "core/coordinator/coordinator_loader.h"
#include "core/coordinator/coordinator_log.h"
#include "core/protocol/transactions/describe_transactions.h"
#include "core/transaction/transaction_context.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

class TransactionShard {
public:
    /// Begins to read the log. Pre: this broker leads `partition`, which outlives the shard.
    TransactionShard(TransactionContext& context, Partition& partition);

    bool is_loading() const { return loader_.is_loading(); }
    /// The partition's high watermark has moved.
    void check();
    /// The partition is not ours any more: whoever waits is told NOT_COORDINATOR.
    void resign();

    // Pre: not loading.

    void init(const TxnCaller& caller, std::int32_t timeout_ms, std::optional<TxnProducer> expected,
              const TxnReply& reply);
    void add(const TxnCaller& caller, TxnProducer producer, const PartitionSet& partitions,
             std::int16_t client_version, const TxnReply& reply);
    /// TRANSACTION_ABORTABLE for a partition that is not in the transaction.
    PartitionErrors verify(const TxnCaller& caller, TxnProducer producer,
                           const PartitionSet& partitions);
    void end(const TxnCaller& caller, TxnProducer producer, bool commit,
             std::int16_t client_version, const TxnReply& reply);

    /// Aborts the open transaction as its timeout would. False if there is none.
    bool expire(const std::string& id);

    DescribeTransactionsResponse::Transaction describe(const std::string& id) const;
    void for_each(
        const std::function<void(const std::string&, const TransactionMetadata&)>& visit) const;

private:
    struct Entry {
        TransactionMetadata metadata;
        bool is_pending = false;
        /// The epoch was bumped in memory, but the abort could not be stored.
        bool has_failed_fence = false;
        std::shared_ptr<MarkerJob> markers = nullptr;
    };
    struct Change {
        std::string id;
        TransactionMetadata next;
        trace::TxnCause cause = trace::TxnCause::request;
        trace::Name client = {};
    };

    void load(const BatchView& batch);
    void begin();
    void finish();

    TxnSituation situation(const Entry& entry) const;
    ErrorCode reject(const TxnCaller& caller, TxnProducer producer, ErrorCode error) const;
    void write(Change change, const CoordinatorLog::OnStored& then);
    void apply(const Change& change);
    void report(const Change& change, const PartitionSet& known) const;
    void prepare(Change change, const CoordinatorLog::OnStored& then);
    void fence(const std::string& id, trace::TxnCause cause, trace::Name client,
               const CoordinatorLog::OnStored& then);
    void send_markers(const std::string& id);
    void complete(const std::string& id);
    void retry_completions();

    void arm_timeouts();
    void abort_timed_out();
    void remove_expired();

    TransactionContext& context_;
    CoordinatorLog log_;
    std::map<std::string, Entry, std::less<>> entries_;
    std::vector<std::string> uncompleted_;  ///< their markers are written, but the log refused
    bool has_resigned_ = false;
    CoordinatorLoader loader_;
    Timer timeout_timer_;
    Timer expiry_timer_;
    Timer retry_timer_;
};

}  // namespace brokerscope::core
