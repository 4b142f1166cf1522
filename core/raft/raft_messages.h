#pragma once
// What the voters of the controller quorum say to each other, as plain values. raft_wire.h
// translates them to and from Kafka's messages.

#include "core/base/bytes.h"
#include "core/base/error_code.h"
#include "core/base/types.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace brokerscope::core {

/// The end of a log or of a snapshot: the epoch of its last record, and the offset after that
/// record. Of two logs, the one with the greater position is more up to date.
struct LogPosition {
    LeaderEpoch epoch{0};
    Offset end{0};
    friend auto operator<=>(const LogPosition&, const LogPosition&) = default;
};

/// KafkaRaftClient.MAX_FETCH_SIZE_BYTES
inline constexpr std::int32_t raft_fetch_bytes_max = 8 << 20;

struct RaftVote {
    BrokerId candidate = no_broker;
    /// A pre-vote carries the sender's current epoch, not the one that it would start.
    LeaderEpoch epoch{0};
    LogPosition log_end = {};
    bool pre_vote = false;
};

struct RaftBeginEpoch {
    BrokerId leader = no_broker;
    LeaderEpoch epoch{0};
};

struct RaftEndEpoch {
    BrokerId leader = no_broker;
    LeaderEpoch epoch{0};
    std::vector<BrokerId> successors = {};  ///< the most up to date first
};

/// A voter's Fetch also acknowledges everything before `log_end`.
struct RaftFetch {
    BrokerId replica = no_broker;
    LeaderEpoch epoch{0};  ///< negative: any
    LogPosition log_end = {};
    Offset high_watermark{0};  ///< as the replica knows it (KIP-1166)
    std::int64_t bytes_max = raft_fetch_bytes_max;
};

struct RaftFetchSnapshot {
    BrokerId replica = no_broker;
    LeaderEpoch epoch{0};
    LogPosition snapshot = {};
    std::int64_t position = 0;
    std::int64_t bytes_max = raft_fetch_bytes_max;
};

using RaftRequest =
    std::variant<RaftVote, RaftBeginEpoch, RaftEndEpoch, RaftFetch, RaftFetchSnapshot>;

/// Every response names the leader and the epoch that its sender knows.
struct RaftResponse {
    ErrorCode error = ErrorCode::none;
    BrokerId leader = no_broker;
    LeaderEpoch epoch{0};
    bool vote_granted = false;
    Offset high_watermark{-1};  ///< -1 until the leader has committed a record of its own epoch
    Offset log_start{0};
    /// The replica's log is not a prefix of the leader's, whose closest epoch ends here.
    std::optional<LogPosition> diverging = std::nullopt;
    /// To a Fetch: the snapshot that the replica needs. To a FetchSnapshot: the one being read.
    std::optional<LogPosition> snapshot = std::nullopt;
    std::int64_t snapshot_size = 0;
    std::int64_t position = 0;  ///< of `bytes` in the snapshot
    SharedBytes bytes = {};     ///< record batches, or a part of the snapshot
};

/// A request to send. Its response, or the lack of one, must be reported exactly once.
struct RaftCall {
    std::uint64_t id = 0;
    BrokerId to = no_broker;
    RaftRequest request;
};

}  // namespace brokerscope::core
