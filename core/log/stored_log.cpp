#include "core/log/stored_log.h"

#include "core/base/assert.h"
#include "core/log/segment.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace brokerscope::core {

namespace {

constexpr std::int64_t step_bytes = 1 << 20;

/// The entries of one index file, met by the batches of its segment in order.
class EntryWalk {
public:
    /// `file`: null, if there is nothing to judge.
    EntryWalk(const StoredFile* file, Offset base, std::int64_t entry_bytes)
        : file_(file), base_(base), entry_bytes_(entry_bytes) {
        if (file_ == nullptr) return;
        const std::int64_t whole = file_->size - file_->size % entry_bytes_;
        bytes_ = file_->read(0, whole);
        if (whole != file_->size) fault(whole, "the last entry is truncated");
    }

protected:
    /// Is there an entry to judge, and was none wrong before it?
    bool goes_on() const { return !fault_ && has_entry(); }
    bool has_entry() const { return at_ < std::ssize(bytes_); }
    template <class Int>
    Int field(std::int64_t byte) const {
        return load_big_endian<Int>(bytes_.data() + at_ + byte);
    }
    Offset base() const { return base_; }
    void next() { at_ += entry_bytes_; }
    void fault(std::string what) { fault(at_, std::move(what)); }
    const std::optional<StoredFault>& found() const { return fault_; }

private:
    void fault(std::int64_t position, std::string what) {
        if (!fault_) fault_ = StoredFault{file_->name, position, std::move(what)};
    }

    const StoredFile* file_;
    Offset base_;
    std::int64_t entry_bytes_;
    Bytes bytes_;
    std::int64_t at_ = 0;
    std::optional<StoredFault> fault_;
};

/// Each entry is the last offset of a batch, and where that begins.
class OffsetIndexWalk : private EntryWalk {
public:
    OffsetIndexWalk(const StoredFile* file, Offset base)
        : EntryWalk(file, base, OffsetIndex::entry_bytes) {}

    void meet(const BatchView& batch, std::int64_t position) {
        while (goes_on() && entry_position() <= position) {
            if (entry_position() != position) {
                fault(fmt::format("the entry points to byte {}, which is not the start of a batch",
                                  entry_position()));
            } else if (entry_offset() != batch.last_offset()) {
                fault(fmt::format("the entry has offset {}, but the batch at byte {} ends at {}",
                                  entry_offset().value, position, batch.last_offset().value));
            } else {
                next();
            }
        }
    }
    /// What is wrong with it, once all batches were met.
    std::optional<StoredFault> verdict(std::int64_t log_size) {
        if (has_entry())
            fault(
                fmt::format("the entry points to byte {}, which is not the start of a batch: "
                            "the log has {} bytes",
                            entry_position(), log_size));
        return found();
    }

private:
    Offset entry_offset() const { return base() + field<std::int32_t>(0); }
    std::int64_t entry_position() const { return field<std::int32_t>(4); }
};

/// Each entry is the latest time up to a batch, which has it, and the last offset of that batch.
class TimeIndexWalk : private EntryWalk {
public:
    TimeIndexWalk(const StoredFile* file, Offset base)
        : EntryWalk(file, base, TimeIndex::entry_bytes) {}

    void meet(const BatchView& batch) {
        if (!goes_on() || entry_offset() > batch.last_offset()) return;
        if (entry_offset() != batch.last_offset())
            return fault(fmt::format("the entry's offset {} is not the last offset of a batch",
                                     entry_offset().value));
        if (entry_time() != batch.max_timestamp())
            return fault(
                fmt::format("the entry gives offset {} the timestamp {}, but the batch has {}",
                            entry_offset().value, entry_time().value, batch.max_timestamp().value));
        next();
    }
    /// What is wrong with it, once all batches were met.
    std::optional<StoredFault> verdict() {
        if (has_entry())
            fault(fmt::format("the entry's offset {} is not in the log", entry_offset().value));
        return found();
    }

private:
    WallTime entry_time() const { return WallTime{field<std::int64_t>(0)}; }
    Offset entry_offset() const { return base() + field<std::int32_t>(8); }
};

/// Both indexes of a segment.
struct IndexWalks {
    OffsetIndexWalk offsets;
    TimeIndexWalk times;
    void meet(const BatchView& batch, std::int64_t position) {
        offsets.meet(batch, position);
        times.meet(batch);
    }
};

class Inspection {
public:
    Inspection(const std::vector<StoredFile>& files, const StoredLogRules& rules)
        : files_(files), rules_(rules) {}

    std::vector<StoredFault> run();

private:
    struct Named {
        Offset base;
        const StoredFile* file;
    };

    std::vector<Named> named(std::string_view suffix) const;
    void judge_segment(const Named& segment, bool is_last);
    /// Everything whole from `position` on that one read brings. Returns how far it got.
    std::int64_t judge_from(const StoredFile& file, std::int64_t position, IndexWalks& indexes);
    const StoredFile* find(Offset base, std::string_view suffix) const;
    /// What is wrong with a batch, if anything, by what came before it.
    std::optional<std::string> judge(const BatchView& batch);
    void fault(const StoredFile& file, std::int64_t position, std::string what) {
        log_fault_ = true;
        faults_.push_back({file.name, position, std::move(what)});
    }

    const std::vector<StoredFile>& files_;
    const StoredLogRules& rules_;
    std::optional<Offset> next_;  ///< where the next batch may begin
    LeaderEpoch epoch_ = no_leader_epoch;
    std::optional<BatchError> cut_off_;  ///< why the last read ended where it did
    bool log_fault_ = false;
    std::vector<StoredFault> faults_;
};

std::vector<Inspection::Named> Inspection::named(std::string_view suffix) const {
    std::vector<Named> found;
    for (const StoredFile& file : files_)
        if (const auto base = offset_in_file_name(file.name, suffix))
            found.push_back({*base, &file});
    std::ranges::sort(found, {}, &Named::base);
    return found;
}

std::vector<StoredFault> Inspection::run() {
    const std::vector<Named> segments = named(".log");
    for (std::size_t i = 0; i < segments.size() && !log_fault_; ++i) {
        const bool is_last = i + 1 == segments.size();
        if (is_last || segments[i + 1].base > rules_.log_start) judge_segment(segments[i], is_last);
    }
    if (!rules_.judges_index) return std::move(faults_);
    for (const std::string_view suffix : segment_suffixes)
        for (const Named& index : named(suffix))
            if (!std::ranges::binary_search(segments, index.base, {}, &Named::base))
                faults_.push_back({index.file->name, 0, "the index has no segment"});
    return std::move(faults_);
}

/// Null: there is none.
const StoredFile* Inspection::find(Offset base, std::string_view suffix) const {
    const auto found =
        std::ranges::find(files_, segment_file_name(base, suffix), &StoredFile::name);
    return found == files_.end() ? nullptr : &*found;
}

void Inspection::judge_segment(const Named& segment, bool is_last) {
    const StoredFile& file = *segment.file;
    if (next_ && segment.base != *next_)
        return fault(file, 0, fmt::format("the previous segment ends at offset {}", next_->value));
    next_ = segment.base;
    const StoredFile* own = nullptr;
    const StoredFile* own_times = nullptr;
    if (rules_.judges_index) {
        own = find(segment.base, ".index");
        own_times = find(segment.base, ".timeindex");
        if (own == nullptr) return fault(file, 0, "the segment has no index");
    }
    IndexWalks indexes{OffsetIndexWalk(own, segment.base), TimeIndexWalk(own_times, segment.base)};

    std::int64_t position = 0;
    while (position < file.size && !log_fault_) {
        const std::int64_t reached = judge_from(file, position, indexes);
        if (log_fault_) return;
        if (reached == position) {
            ASSERT(cut_off_.has_value(), "something keeps a reader from going on");
            const bool is_torn = cut_off_->reason == BatchFault::truncated;
            if (is_torn && is_last && rules_.may_be_torn) return;
            return fault(file, position, std::string(to_string(cut_off_->reason)));
        }
        position = reached;
    }
    if (auto wrong = indexes.offsets.verdict(file.size)) faults_.push_back(std::move(*wrong));
    if (auto wrong = indexes.times.verdict()) faults_.push_back(std::move(*wrong));
}

std::int64_t Inspection::judge_from(const StoredFile& file, std::int64_t position,
                                    IndexWalks& indexes) {
    const std::int64_t rest = file.size - position;
    Bytes bytes = file.read(position, std::min(rest, step_bytes));
    if (bytes.size() >= batch_prefix_size) {
        // A batch larger than a step is read whole, if the file has it.
        const std::int64_t size = static_cast<std::int64_t>(batch_prefix_size) +
                                  load_big_endian<std::int32_t>(bytes.data() + 8);
        if (size > step_bytes && size <= rest) bytes = file.read(position, size);
    }
    BatchIterator iterator(bytes);
    std::int64_t reached = position;
    while (const auto batch = iterator.next()) {
        if (auto wrong = judge(*batch)) {
            fault(file, reached, std::move(*wrong));
            return reached;
        }
        indexes.meet(*batch, reached);
        reached += static_cast<std::int64_t>(batch->size());
    }
    cut_off_ = iterator.error();
    return reached;
}

std::optional<std::string> Inspection::judge(const BatchView& batch) {
    if (const auto good = batch.check(); !good) return std::string(to_string(good.error().reason));
    if (batch.base_offset() < *next_)
        return fmt::format("the batch starts at offset {}, but the previous batch ends at {}",
                           batch.base_offset().value, next_->value);
    if (batch.leader_epoch() < epoch_)
        return fmt::format("the batch has leader epoch {}, but an earlier batch has {}",
                           batch.leader_epoch().value, epoch_.value);
    next_ = batch.next_offset();
    epoch_ = batch.leader_epoch();
    return rules_.meet ? rules_.meet(batch) : std::nullopt;
}

}  // namespace

std::vector<StoredFault> inspect_stored_log(const std::vector<StoredFile>& files,
                                            const StoredLogRules& rules) {
    return Inspection(files, rules).run();
}

}  // namespace brokerscope::core
