#pragma once
// The log of one partition on one broker: record batches in files of a directory.
//
//   orders-0/
//     00000000000000000000.log  .index  .timeindex   a segment, named by its base offset
//     00000000000000004711.log  .index  .timeindex   the active one, at whose end we append
//     00000000000000004711.snapshot                  producer states before that offset
//     00000000000000004711.txnindex                  its aborted transactions, if it has any
//     leader-epoch-checkpoint                         which leader epoch starts where
//
// Bytes are stored as they came over the wire; a leader stamps base offset and leader epoch, and
// compresses anew only what has another codec than its topic's compression.type wants. Every
// call that writes is done when it returns, in the page cache: what survives the power is what was
// flushed, everything below `recovery_point`. Opening trusts what was flushed, and all of a log
// that was closed; the rest is read by `recover_step`, and cut before the first batch that is not
// whole, valid and in order: nothing behind it was acknowledged by anything this log may promise.
// Crash windows and formats: docs/design/storage.md.
//
// After an error of the device (`io`, `gone`) a log refuses every further call with it; a `full`
// disk leaves the log as it was before the append.
//
// A log forgets from its start on, a segment at a time (`retain_step`): first nobody reads what is
// to go, then its files are renamed to `.deleted`, and file.delete.delay.ms later they are removed.
//
// Emits, once, where it becomes true: batch.appended, batch.deduplicated, batch.recompressed,
// log.recovered, log.start.advanced, log.shrunk, log.truncated, log.flushed, producers.expired,
// segment.rolled. A refused batch (batch.rejected) is reported by the caller, who knows all the
// reasons that there are.

#include "core/base/fixes.h"
#include "core/base/types.h"
#include "core/config/topic_config.h"
#include "core/env/env.h"
#include "core/log/append_validation.h"
#include "core/log/indexes/transaction_index.h"
#include "core/log/leader_epoch_cache.h"
#include "core/log/log_error.h"
#include "core/log/producer_state.h"
#include "core/log/segment.h"
#include "core/record/record.h"

#include <cstdint>
#include <deque>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct LogOptions {
    TopicPartition partition;
    /// The broker's data directory, in which the log has its own; empty: the node's root.
    std::string data_directory;
    TopicConfig config = {};
    Duration producer_id_expiration = seconds(86'400);
    /// The last process stopped in good order: the files are taken for what they say.
    bool clean = false;
    /// Checkpoints of the last life (see LogManager).
    Offset recovery_point{};
    Offset high_watermark{};
    Offset log_start_offset{};
    Fixes fixes = {};
};

/// What was appended, or is in the log already.
struct AppendInfo {
    Offset base_offset;  ///< of the first batch
    Offset last_offset;  ///< of the last record
    std::int64_t records = 0;
    std::int64_t bytes = 0;
    bool duplicate = false;    ///< nothing was written: the log had the batch
    WallTime append_time{-1};  ///< with LogAppendTime, and of every duplicate
};

struct ReadRequest {
    Offset start;
    std::int64_t max_bytes = 0;
    /// Records at and behind this offset are not for this reader: the high watermark for a
    /// consumer, the log's end for a follower.
    Offset end;
    /// A first batch that is larger than `max_bytes` is returned all the same (KIP-74).
    bool min_one = false;
    /// After the last whole batch, the start of the next one fills `max_bytes`, as in a Fetch
    /// response (LogSegment.read).
    bool may_cut = false;
};

/// Whole batches. The first may begin below the requested offset; empty: nothing to read yet.
struct ReadResult {
    SharedBytes bytes;
    Offset base_offset;  ///< of the first batch; the requested offset if there is none
    Offset next_offset;  ///< where to go on reading; the requested offset if there is none
};

struct FilteredBatch;

class Log {
public:
    /// Makes the directory if it is missing. The log is not usable before `recover_step` said so.
    /// `env` outlives the log.
    static std::expected<std::unique_ptr<Log>, LogError> open(Env& env, LogOptions options);
    ~Log();
    Log(const Log&) = delete;
    Log& operator=(const Log&) = delete;

    /// One bounded step of opening: at most 1 MiB is read. True: the log is ready.
    [[nodiscard]] std::expected<bool, LogError> recover_step();
    /// All steps at once, for short logs and tests.
    [[nodiscard]] std::expected<void, LogError> recover();
    bool is_ready() const;

    // All that follows needs a log that is ready.

    /// Appends a client's batch: gives it the next offsets and `epoch`, and the topic's compression
    /// if it has one of its own. Errors: too_large_for_segment, too_large_for_topic,
    /// invalid_producer_epoch, out_of_order_sequence, invalid_txn_state, full, io, gone.
    /// Pre: `epoch` is not below the latest.
    [[nodiscard]] std::expected<AppendInfo, LogError> append_as_leader(
        const ValidatedBatch& batch, LeaderEpoch epoch, const TransactionProof& proof = {});
    /// Appends a transaction's marker. Errors: invalid_producer_epoch, coordinator_fenced, full,
    /// io, gone.
    [[nodiscard]] std::expected<AppendInfo, LogError> append_marker(const TxnMarker& marker,
                                                                    MarkerRule rule,
                                                                    LeaderEpoch epoch);
    /// The same for a batch that this process built itself: metadata, control records.
    [[nodiscard]] std::expected<AppendInfo, LogError> append_own(BytesView batch,
                                                                 LeaderEpoch epoch);
    /// Appends batches as a leader sent them; a batch that is cut off at the end is left out.
    /// Batches of a later epoch than `current_epoch` are left out too: our knowledge of the leader
    /// was replaced while they were on their way (KAFKA-18723). All or nothing.
    /// Errors: corrupt, out_of_order, too_large_for_segment, full, io, gone.
    [[nodiscard]] std::expected<AppendInfo, LogError> append_as_follower(
        BytesView batches, LeaderEpoch current_epoch = LeaderEpoch{INT32_MAX});

    /// Errors: out_of_range (start outside [log start, log end]), io, gone.
    [[nodiscard]] std::expected<ReadResult, LogError> read(const ReadRequest& request);

    /// The first record that is not earlier than `time`, committed or not. Errors: corrupt, io,
    /// gone.
    [[nodiscard]] std::expected<std::optional<TimedOffset>, LogError> find_time(WallTime time);
    /// The first of those with the largest timestamp.
    [[nodiscard]] std::expected<std::optional<TimedOffset>, LogError> find_latest_time();

    /// The log begins at `to`: what lies before is read no more, and goes by `retain_step`. Nothing
    /// happens if it begins there or later. Pre: `to` is not behind the log's end.
    [[nodiscard]] std::expected<void, LogError> advance_start(Offset to, trace::StartMove reason);
    /// One step of what retention asks for: at most one segment goes, and only what lies below
    /// `high_watermark`. True: there is more to do.
    [[nodiscard]] std::expected<bool, LogError> retain_step(Offset high_watermark);

    /// What compaction (cleanup.policy=compact) finds: [from, to) is dirty, what lies before is
    /// clean.
    struct Dirt {
        Offset from;
        Offset to;
        std::int64_t clean_bytes = 0;
        std::int64_t dirty_bytes = 0;
        bool is_overdue = false;  ///< some of it is older than max.compaction.lag.ms
    };
    /// `clean_to`: where the last compaction ended.
    Dirt find_dirt(Offset clean_to, Offset high_watermark) const;
    /// Begins to keep, of what lies below `dirt.to`, the last record of each key only. Pre: there
    /// is some dirt, and no compaction under way.
    void begin_compaction(const Dirt& dirt);
    /// One step of it. False: it is over, or something came between.
    [[nodiscard]] std::expected<bool, LogError> compact_step();
    /// Did the last compaction come to its end, which was `to`?
    bool is_clean(Offset to) const { return compacted_to_ == to; }

    /// Removes everything from `to` on; a batch that holds `to` goes as a whole. Nothing happens if
    /// the log ends before. `high_watermark` is what the trace reports.
    [[nodiscard]] std::expected<void, LogError> truncate_to(Offset to, Offset high_watermark);
    /// Removes everything; the log goes on at `start`.
    [[nodiscard]] std::expected<void, LogError> truncate_fully_and_start_at(Offset start,
                                                                            Offset high_watermark);
    /// Begins a new segment at the log's end. Nothing happens if the active one is empty.
    [[nodiscard]] std::expected<void, LogError> roll();
    /// Makes everything below `offset` durable, and more where it shares a segment.
    [[nodiscard]] std::expected<void, LogError> flush(Offset offset);
    [[nodiscard]] std::expected<void, LogError> flush() { return flush(log_end_offset()); }
    /// The same if flush.ms have passed since something was made durable, or since the log was
    /// opened. True: there was something to do.
    [[nodiscard]] std::expected<bool, LogError> flush_if_old();
    /// The orderly end: flushes and writes the producer snapshot. Only destruction may follow.
    [[nodiscard]] std::expected<void, LogError> close();

    const TopicPartition& partition() const { return options_.partition; }
    trace::Partition traced_partition() const { return traced_; }
    const std::string& directory() const { return directory_; }
    const TopicConfig& config() const { return options_.config; }
    void set_config(const TopicConfig& config) { options_.config = config; }

    Offset log_start_offset() const { return log_start_; }
    /// Does the oldest segment begin before the log? Then no file name says where that is.
    bool begins_inside_segment() const { return log_start_ > segments_.front()->base(); }
    Offset log_end_offset() const { return log_end_; }
    Offset recovery_point() const { return recovery_point_; }
    /// The high watermark that the last life checkpointed, cut to what the log still has.
    Offset recovered_high_watermark() const;
    /// Base offset of the segment that appends go to.
    Offset active_segment_base() const;
    /// Base offset of the segment that has `offset`, or will have it. Pre: it is not below the
    /// log's start.
    Offset segment_base(Offset offset) const { return segments_[segment_holding(offset)]->base(); }
    /// See `Partition::prefetch`.
    [[gnu::always_inline]] void prefetch() const {
        __builtin_prefetch(epochs_.entries().data());
        __builtin_prefetch(&log_end_);
    }
    std::int64_t size_bytes() const;
    /// Bytes of the batches in [from, to): what a fetch would find. No input or output.
    std::int64_t bytes_between(Offset from, Offset to) const;

    LeaderEpochCache& epochs() { return epochs_; }
    const LeaderEpochCache& epochs() const { return epochs_; }
    const ProducerStateManager& producers() const { return producers_; }
    /// Due every producer.id.expiration.check.interval.ms.
    void remove_expired_producers();

    /// A read_committed consumer reads only below it.
    Offset last_stable_offset(Offset high_watermark) const;
    void on_high_watermark(Offset high_watermark) { producers_.on_high_watermark(high_watermark); }
    /// The aborted transactions that may have records in [from, to).
    std::vector<AbortedTxn> aborted_between(Offset from, Offset to) const {
        return aborted_.between(from, to);
    }
    /// See ProducerStateManager::start_verification.
    std::expected<std::uint64_t, LogError> start_verification(ProducerId id, ProducerEpoch epoch,
                                                              Sequence sequence, bool bumps_epoch);

    /// Hash of the batches whose last offset is in [from, to), by which this log is compared with
    /// another over what both have (core/base/log_hash.h). Pre: hashed_from() <= from <= to.
    std::uint64_t hash_between(Offset from, Offset to) const;
    /// What lies before was neither read nor written by this process, but to be handed on.
    Offset hashed_from() const { return std::max(log_start_, floor_.next); }
    std::uint64_t hash() const { return hash_between(hashed_from(), log_end_); }

private:
    struct Recovery;
    struct Compaction;
    /// A batch of the log: where it ends, and sums of everything up to there.
    struct Mark {
        Offset next;
        std::int64_t end_bytes = 0;
        std::uint64_t hash = 0;
    };
    using Done = std::expected<void, LogError>;

    Log(Env& env, LogOptions options);

    /// Remembers an error after which the log is of no use.
    std::unexpected<LogError> fail(LogError error);
    Done check_usable() const;

    // Appending.
    std::expected<std::optional<AppendInfo>, LogError> judge_producer(
        const BatchView& batch, const TransactionProof& proof);
    std::expected<BatchView, LogError> in_wanted_codec(const ValidatedBatch& batch, Offset first);
    std::expected<AppendInfo, LogError> append_one(const BatchView& batch, Offset first,
                                                   LeaderEpoch epoch,
                                                   TimestampType type = TimestampType::create_time);
    BatchView with_time(const BatchView& batch, WallTime now);
    Done make_room(std::int64_t bytes, Offset last, WallTime latest);
    Done assign_epoch(const BatchView& batch);
    Done write_one(const BatchView& batch);
    Done write_copies(BytesView batches);
    void note_written(const BatchView& batch, std::int64_t position, trace::Role role);
    Done end_writing();
    ContentHash hash_of(const BatchView& batch) const;
    void emit_appended(const BatchView& batch, ContentHash content, trace::Role role);
    Done flush_if_due();

    std::expected<ReadResult, LogError> read_marked(const ReadRequest& request);
    std::expected<ReadResult, LogError> read_unmarked(const ReadRequest& request);

    // Transactions.
    void index_if_aborted(const BatchView& batch, const TxnEffect& effect);
    void emit_effect(const BatchView& batch, const TxnEffect& effect, ContentHash content,
                     trace::Role role);
    Done store_aborted();
    Done rebuild_aborted(Offset from);

    // Marks.
    void mark(const BatchView& batch, ContentHash content);
    void forget_marks_from(Offset offset);
    std::size_t marks_until(Offset offset) const;
    std::int64_t bytes_until(std::size_t marks) const;
    std::int64_t bytes_before(Offset offset) const;
    void forget_marks(std::size_t segments);
    std::uint64_t hash_until(std::size_t marks) const;

    // Retention.
    template <class IsDue>
    std::size_t count_expired(Offset high_watermark, IsDue&& is_due) const;
    Done let_go(std::size_t segments, trace::StartMove reason);
    Done mark_oldest_deleted();
    Done mark_deleted(Offset base, Offset snapshots_from, Offset snapshots_to);
    void on_removal_due();

    // Compaction.
    std::expected<Bytes, LogError> read_part(Segment& segment, std::int64_t position);
    Done read_keys();
    Done begin_cleaned();
    Done copy_part();
    Done swap_in();
    bool is_needed(const BatchView& batch, const RecordView& record) const;
    bool is_last_of_producer(const BatchView& batch) const;
    void note_gone(const BatchView& batch, const FilteredBatch& left,
                   const std::vector<Offset>& gone);
    Done rename_segment(Offset base, std::string_view from, std::string_view to,
                        bool has_txn_index);
    std::expected<FilteredBatch, BatchError> clean(const BatchView& batch,
                                                   std::vector<Offset>& gone);
    void abort_compaction();
    Done finish_swap(std::vector<std::string>& names);

    // Segments and snapshots.
    Segment& active() { return *segments_.back(); }
    std::size_t segment_holding(Offset offset) const;
    std::string path_of(Offset offset, std::string_view suffix) const;
    Done add_segment(Offset base);
    Duration draw_jitter();
    Done remove_segments_from(std::size_t index);
    Done start_anew_at(Offset start);
    Done sync_segments(std::size_t last);
    Done write_snapshot();
    Done remove_snapshots_above(Offset offset);
    std::expected<bool, LogError> load_snapshot(Offset offset);
    /// Aborted transactions from `index_from` on are added to the index.
    Done reload_producers(Offset index_from = Offset{INT64_MAX});
    Done replay_producers(Offset from, Offset index_from);
    std::expected<Offset, LogError> end_of_cut(Segment& segment, std::int64_t position, Offset to);
    void on_flush_due();

    // Opening.
    Done begin_recovery();
    Offset recovered_start() const;
    bool is_let_go(std::size_t segment) const;
    std::size_t count_trusted(const std::vector<std::string>& names) const;
    Done trust_step();
    void begin_scan();
    Done open_segments(const std::vector<std::string>& names);
    Done scan_step();
    bool accept(const BatchView& batch);
    Done meet_snapshot();
    Done cut_here();
    Done leave_segment();
    Done begin_where_it_began();
    Done end_recovery();

    Env& env_;
    LogOptions options_;
    std::string directory_;
    trace::Partition traced_;
    LeaderEpochCache epochs_;
    Offset log_start_;  // next to the epochs, because every fetch reads all three
    Offset log_end_;
    ProducerStateManager producers_;
    TransactionIndex aborted_;
    std::vector<std::unique_ptr<Segment>> segments_;
    std::int64_t gone_bytes_ = 0;  ///< of segments that were in front of the oldest
    /// The batches that this process has read or written, and the sums up to where they begin.
    Mark floor_;
    std::vector<Mark> marks_;
    std::vector<Offset> snapshots_;  ///< offsets of the snapshot files, ascending
    Offset recovery_point_;
    Instant flushed_at_;  ///< when the recovery point moved last
    std::optional<LogError> failure_;
    std::unique_ptr<Recovery> recovery_;  ///< while the log is being opened
    std::unique_ptr<Compaction> compaction_;
    Offset compacted_to_{-1};
    Timer flush_timer_;  ///< after a roll: the old segment is synced by an input of its own
    /// Files with the suffix `.deleted`, a segment's together, and when they go.
    std::deque<std::pair<Instant, std::vector<std::string>>> deleted_;
    Timer removal_timer_;
    Bytes scratch_;  ///< a leader's batch that is not stored as it came
};

}  // namespace brokerscope::core
