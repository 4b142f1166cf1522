#pragma once
// A partition of an internal topic as its coordinator uses it: it appends a batch, and is notified
// when the batch is committed (CoordinatorRuntime.java, CoordinatorPartitionWriter.java).
//
//      append ──▶ in the log: the coordinator applies it ──▶ high watermark passed: respond
//                       │ timeout: COORDINATOR_NOT_AVAILABLE,
//                       ▼ although the records stay and may still be committed
//
// Appending never calls back. `check`, `expire` and `fail` do, in the order of the log.

#include "core/base/error_code.h"
#include "core/env/env.h"
#include "core/replica/partition.h"

#include <deque>
#include <expected>
#include <functional>
#include <optional>
#include <utility>

namespace brokerscope::core {

/// What a client of a coordinator is told when the log says `error`: it is to ask again, or to look
/// for another coordinator (CoordinatorOperationExceptionHelper.java).
ErrorCode coordinator_error(ErrorCode error);

struct CoordinatorAppend {
    /// Reject the batch while the ISR is below min.insync.replicas.
    bool needs_min_isr = false;
    std::optional<Duration> timeout = std::nullopt;  ///< instead of the log's
    TransactionProof proof = {};
};

class CoordinatorLog {
public:
    /// Told once: none when committed, else the client's error.
    using OnStored = std::function<void(ErrorCode)>;

    /// Both outlive it. `timeout` limits each wait for a commit.
    CoordinatorLog(Env& env, Partition& partition, Duration timeout,
                   std::function<void()> on_deadline);

    /// Returns the offset of the batch's first record. An error is the one for the client, and
    /// means that nothing was written.
    std::expected<Offset, ErrorCode> append_batch(BytesView batch, OnStored on_stored,
                                                  const CoordinatorAppend& how = {});
    /// The same for the marker of a transaction that has written here.
    std::expected<Offset, ErrorCode> append_marker(const TxnMarker& marker,
                                                   std::int16_t transaction_version,
                                                   OnStored on_stored);
    /// Calls when all that was appended so far is committed; at once if it is.
    void when_stored(OnStored on_stored);

    /// The high watermark has moved.
    void check();
    /// The deadline that `on_deadline` spoke of has come.
    void expire();
    /// The partition is led by somebody else.
    void fail(ErrorCode error);

    /// Was anything appended since the last call? Its partition has news then.
    bool take_appended() { return std::exchange(appended_, false); }
    Partition& partition() { return partition_; }

private:
    struct Waiting {
        Offset required;
        Instant deadline;
        OnStored on_stored;
    };

    std::expected<Offset, ErrorCode> await(const AppendAnswer& appended, OnStored on_stored,
                                           Duration timeout);
    void wait(OnStored on_stored, Duration timeout);

    Env& env_;
    Partition& partition_;
    Duration timeout_;
    Offset end_;  ///< of what we appended, or found
    std::deque<Waiting> waiting_;
    bool appended_ = false;
    Timer deadline_;
};

}  // namespace brokerscope::core
