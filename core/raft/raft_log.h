#pragma once
// What Raft needs from a disk: the log, its snapshots and the election state.
//
// Appends and truncations are durable only after `flush`. Everything else is durable on return.

#include "core/log/log_error.h"
#include "core/raft/quorum_state.h"
#include "core/raft/raft_messages.h"

#include <expected>
#include <optional>
#include <span>

namespace brokerscope::core {

/// The content of the control record that starts an epoch (LeaderChangeMessage.json).
struct LeaderChange {
    BrokerId leader;
    std::span<const BrokerId> voters;
    std::span<const BrokerId> granting_voters;
};

class RaftLog {
public:
    template <class Value>
    using Result = std::expected<Value, LogError>;

    virtual ~RaftLog() = default;

    virtual Offset log_start_offset() const = 0;
    virtual LogPosition log_end() const = 0;
    /// The greatest epoch of this log that is not above `epoch`, and where it ends.
    virtual LogPosition end_of_epoch(LeaderEpoch epoch) const = 0;
    /// Whole batches from `from` on, at least one. Pre: the log has that offset.
    [[nodiscard]] virtual Result<SharedBytes> read_batches(Offset from,
                                                           std::int64_t bytes_max) const = 0;

    [[nodiscard]] virtual Result<void> append_leader_change(const LeaderChange& change,
                                                            LeaderEpoch epoch) = 0;
    [[nodiscard]] virtual Result<void> append_batch(BytesView batch, LeaderEpoch epoch) = 0;
    /// Appends batches as the leader sent them.
    [[nodiscard]] virtual Result<void> append_fetched(BytesView batches) = 0;
    [[nodiscard]] virtual Result<void> truncate_to(Offset end) = 0;
    [[nodiscard]] virtual Result<void> flush() = 0;

    [[nodiscard]] virtual Result<QuorumState> load_state() = 0;
    [[nodiscard]] virtual Result<void> store_state(const QuorumState& state) = 0;

    virtual std::optional<LogPosition> earliest_snapshot() const = 0;
    virtual std::optional<LogPosition> latest_snapshot() const = 0;
    /// The whole file; empty if there is no such snapshot.
    [[nodiscard]] virtual Result<Bytes> read_snapshot(LogPosition snapshot) = 0;
    /// Stores the leader's snapshot, and replaces the log with an empty one that starts at its end.
    [[nodiscard]] virtual Result<void> install_snapshot(LogPosition snapshot, BytesView bytes) = 0;
};

}  // namespace brokerscope::core
