#pragma once
// The metadata log on a node's disk: partition 0 of `__cluster_metadata`, with its snapshots and
// the file `quorum-state`. The values of its records are metadata records, and each epoch starts
// with a LEADER_CHANGE control record. Voters and brokers both store it.

#include "core/env/env.h"
#include "core/log/log.h"
#include "core/protocol/controller/metadata_records.h"
#include "core/raft/muted_env.h"
#include "core/raft/raft_log.h"

#include <expected>
#include <functional>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

namespace brokerscope::core {

inline constexpr std::string_view metadata_topic = "__cluster_metadata";
inline constexpr Uuid metadata_topic_id{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}};

/// One batch of `records`, still without its offset and epoch. Pre: `records` is not empty.
Bytes metadata_batch(std::span<const MetadataRecord> records, WallTime now);
/// The metadata records of a batch; none for a control batch. Errors: `corrupt`.
std::expected<std::vector<MetadataRecord>, LogError> metadata_records_in(const BatchView& batch);
/// Whether the records do more than advance the log.
bool changes_metadata(std::span<const MetadataRecord> records);

class MetadataLog final : public RaftLog {
public:
    /// Opens the log in `__cluster_metadata-0`, making it if it is missing. `env` outlives it.
    static std::expected<std::unique_ptr<MetadataLog>, LogError> open(Env& env);

    /// One bounded step of recovery. True: all that follows may be called.
    [[nodiscard]] std::expected<bool, LogError> recover_step() { return log_->recover_step(); }
    /// Finds the stored snapshots, and completes the installation of one that a crash interrupted.
    [[nodiscard]] Result<void> recover_snapshots();
    /// The orderly end.
    [[nodiscard]] std::expected<void, LogError> close() { return log_->close(); }

    Offset log_end_offset() const { return log_->log_end_offset(); }
    /// Epoch of the last record; 0 if there is none.
    LeaderEpoch last_epoch() const;

    // RaftLog
    Offset log_start_offset() const override { return log_->log_start_offset(); }
    LogPosition log_end() const override { return {last_epoch(), log_end_offset()}; }
    LogPosition end_of_epoch(LeaderEpoch epoch) const override;
    Result<SharedBytes> read_batches(Offset from, std::int64_t bytes_max) const override;
    Result<void> append_leader_change(const LeaderChange& change, LeaderEpoch epoch) override;
    Result<void> append_batch(BytesView batch, LeaderEpoch epoch) override;
    Result<void> append_fetched(BytesView batches) override;
    Result<void> truncate_to(Offset end) override;
    Result<void> flush() override { return log_->flush(); }
    Result<QuorumState> load_state() override;
    Result<void> store_state(const QuorumState& state) override;
    std::optional<LogPosition> earliest_snapshot() const override;
    std::optional<LogPosition> latest_snapshot() const override;
    Result<Bytes> read_snapshot(LogPosition snapshot) override;
    Result<void> install_snapshot(LogPosition snapshot, BytesView bytes) override;

    /// Stores a snapshot of this log. Pre: it is newer than all others, and the log is flushed.
    [[nodiscard]] Result<void> store_snapshot(LogPosition snapshot, BytesView bytes);
    /// Deletes the oldest snapshots, and the log before the next one, while the total size or their
    /// age exceeds a limit. The latest snapshot stays. A negative limit is none.
    [[nodiscard]] Result<void> delete_old_snapshots(std::int64_t bytes_max, Duration age_max);

    // For a program that writes the log without a `Raft`, as the only voter.

    /// Begins an epoch of its own: stores it durably, then appends the LEADER_CHANGE.
    [[nodiscard]] std::expected<LeaderEpoch, LogError> become_leader(BrokerId node);
    /// Appends `records` as one batch, all or nothing, and makes them durable: they are committed.
    /// Returns the offset of the first. Pre: we lead, and `records` is not empty.
    [[nodiscard]] std::expected<Offset, LogError> append(std::span<const MetadataRecord> records);
    /// The epoch that we lead. Pre: we lead.
    LeaderEpoch epoch() const;
    [[nodiscard]] std::expected<ReadResult, LogError> read(Offset from,
                                                           std::int64_t bytes_max) const;

    /// Where to cut when the leader says that its `theirs.epoch` ends at `theirs.end`.
    Offset truncation_point(EpochEnd theirs) const;

    /// Calls `visit(offset, record)` for the metadata records in [from, to), in order, until it
    /// returns false. Errors: `corrupt` for a value that is no metadata record.
    using Visit = std::function<bool(Offset, const MetadataRecord&)>;
    [[nodiscard]] std::expected<void, LogError> for_each(Offset from, Offset to,
                                                         const Visit& visit) const;
    /// The same for whole batches, including control batches.
    using VisitBatch = std::function<Result<bool>(const BatchView&)>;
    [[nodiscard]] Result<void> for_each_batch(Offset from, Offset to,
                                              const VisitBatch& visit) const;

private:
    struct StoredSnapshot {
        LogPosition id;
        std::int64_t bytes = 0;
        WallTime last_timestamp;
    };

    explicit MetadataLog(Env& env) : env_(env) {}
    std::string path_of(LogPosition snapshot) const;
    Result<void> delete_oldest_snapshot();
    Result<void> restart_at_latest_snapshot();

    MutedEnv env_;
    std::unique_ptr<Log> log_;
    std::optional<LeaderEpoch> leading_;
    std::vector<StoredSnapshot> snapshots_;  ///< the oldest first
};

}  // namespace brokerscope::core
