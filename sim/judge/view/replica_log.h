#pragma once
// A replica's log in a view: its batches in order of their offsets, without their bytes.
//
// Batches lie in blocks of 256; a full block never changes and is shared by all copies of the view,
// so that a keyframe of a long run copies pointers, not batches.

#include "core/base/time.h"
#include "core/base/types.h"
#include "core/trace/field_types.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope::sim {

struct LogBatch {
    core::Offset base;
    core::trace::ContentHash content;
    std::int32_t count = 0;
    core::LeaderEpoch epoch;
    std::int32_t bytes = 0;
    bool control = false;
    core::Instant written;  ///< when this replica appended it
    core::ProducerId producer = core::no_producer_id;
    core::Offset end() const { return base + count; }
    friend bool operator==(const LogBatch&, const LogBatch&) = default;
};

/// A producer's records from `first` up to its marker. Other records may lie in between.
struct LogTransaction {
    core::ProducerId producer;
    core::Offset first;
    std::optional<core::Offset> marker = std::nullopt;  ///< nothing: it is still open
    bool is_committed = false;
    bool is_aborted() const { return marker && !is_committed; }
    friend bool operator==(const LogTransaction&, const LogTransaction&) = default;
};

class ReplicaLog {
public:
    static constexpr std::size_t block_batches = 256;

    std::size_t size() const { return full_.size() * block_batches + tail_.size(); }
    bool empty() const { return size() == 0; }
    /// Pre: `index` < `size()`.
    const LogBatch& operator[](std::size_t index) const {
        const std::size_t block = index / block_batches;
        return block < full_.size() ? (*full_[block])[index % block_batches]
                                    : tail_[index - full_.size() * block_batches];
    }
    /// Index of the batch that holds `offset`, or of the first behind it; `size()`: none.
    std::size_t lower_bound(core::Offset offset) const;

    /// The end of the last batch that lies whole in the first `bytes` of the segment at `base`;
    /// `base`: none does.
    core::Offset end_of_bytes(core::Offset base, std::int64_t bytes) const;

    /// Pre: `batch` begins at or behind the end of the last.
    void append(const LogBatch& batch);
    /// Removes every batch that reaches beyond `offset`.
    void truncate(core::Offset offset);
    void clear();
    /// Compaction removed the records [from, to); the batches that held them keep their offsets.
    void compact(core::Offset from, core::Offset to);
    /// Is the record at `offset` there, as far as compaction goes?
    bool holds(core::Offset offset) const;
    struct Gap {
        core::Offset from;
        core::Offset to;
        friend bool operator==(const Gap&, const Gap&) = default;
    };
    /// What compaction removed, in order, none touching another.
    const std::vector<Gap>& gaps() const { return gaps_; }
    /// The batch that begins at `base` is not on the disk as it was written.
    void damage(core::Offset base);
    bool is_damaged(core::Offset offset) const;
    /// Where such batches begin.
    const std::vector<core::Offset>& damaged() const { return damaged_; }
    /// What the last truncation that removed anything removed, at most 64 batches, in order: a
    /// picture strikes it through for a moment. No part of the log, and not compared.
    const std::vector<LogBatch>& last_cut() const { return last_cut_; }

    void open_transaction(core::ProducerId producer, core::Offset first);
    /// A marker that decides no records is a transaction that begins at the marker.
    void end_transaction(core::ProducerId producer, core::Offset marker, bool commit);
    /// By first offset.
    const std::vector<LogTransaction>& transactions() const { return transactions_; }
    /// The one that the batch belongs to or ends; null if there is none.
    const LogTransaction* transaction_of(const LogBatch& batch) const;
    core::Offset last_stable_offset(core::Offset hw) const;

    /// Sums over all batches.
    std::int64_t records() const { return records_; }
    std::int64_t bytes() const { return bytes_; }

    bool operator==(const ReplicaLog& other) const;

private:
    using Block = std::vector<LogBatch>;
    std::vector<std::shared_ptr<const Block>> full_;
    std::vector<std::int64_t> full_ends_;  // sums of bytes up to the end of each full block
    Block tail_;
    Block last_cut_;
    std::vector<Gap> gaps_;
    std::vector<core::Offset> damaged_;
    std::vector<LogTransaction> transactions_;
    std::int64_t records_ = 0;
    std::int64_t bytes_ = 0;
};

/// Up to where both logs hold the same batches, and no further than `to`. Logs that agree in one
/// batch agree in all before it.
core::Offset agreed_end(const ReplicaLog& one, const ReplicaLog& other, core::Offset to);

}  // namespace brokerscope::sim
