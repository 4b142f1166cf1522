#include "core/log/log_compaction.h"

#include "core/log/checkpoint_file.h"
#include "core/record/filtered_batch.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

std::string text_of(BytesView key) { return std::string(as_text(key)); }

}  // namespace

Log::Dirt Log::find_dirt(Offset clean_to, Offset high_watermark) const {
    const TopicConfig& config = options_.config;
    const WallTime now = env_.clock().wall();
    Dirt dirt{.from = clean_to < log_start_ || clean_to > log_end_ ? log_start_ : clean_to};
    dirt.to = dirt.from;
    for (std::size_t i = 0; i + 1 < segments_.size(); ++i) {
        const Segment& segment = *segments_[i];
        const Offset end = segments_[i + 1]->base();
        if (end <= dirt.from) {
            dirt.clean_bytes += segment.size();
            continue;
        }
        const std::int64_t age_ms = now.value - segment.largest_timestamp().value;
        const std::int64_t lag_ms = config.min_compaction_lag.ns / 1'000'000;
        if (end > high_watermark || (lag_ms > 0 && age_ms < lag_ms)) break;
        dirt.dirty_bytes += segment.size();
        dirt.to = end;
    }
    if (config.max_compaction_lag == Duration{INT64_MAX}) return dirt;
    // The lag counts from the first batch of any inactive dirty segment
    // (LogCleanerManager.maxCompactionDelay).
    const WallTime overdue{now.value - config.max_compaction_lag.ns / 1'000'000};
    for (std::size_t i = 0; i + 1 < segments_.size() && !dirt.is_overdue; ++i) {
        if (segments_[i + 1]->base() <= dirt.from) continue;
        const WallTime first = segments_[i]->first_timestamp();
        dirt.is_overdue = first.value > 0 && first < overdue;
    }
    return dirt;
}

void Log::begin_compaction(const Dirt& dirt) {
    ASSERT(!compaction_ && dirt.from < dirt.to);
    compacted_to_ = Offset{-1};
    compaction_ = std::make_unique<Compaction>();
    compaction_->to = dirt.to;
    compaction_->now = env_.clock().wall();
    compaction_->read = segment_holding(std::max(dirt.from, segments_.front()->base()));
    compaction_->transactions =
        CleanedTransactions(aborted_.between(segments_[compaction_->read]->base(), dirt.to));
}

std::expected<bool, LogError> Log::compact_step() {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    if (!compaction_) return false;
    Compaction& job = *compaction_;
    const bool reads = segments_[job.read]->base() < job.to;
    if (auto done = reads ? read_keys() : copy_part(); !done) {
        abort_compaction();
        return std::unexpected(done.error());
    }
    if (segments_[job.read]->base() < job.to || job.cleaned || job.first < job.read) return true;
    compacted_to_ = job.to;
    compaction_.reset();
    return false;
}

/// The batches of `segment` from `position` on, as many as a step takes, at least one.
std::expected<Bytes, LogError> Log::read_part(Segment& segment, std::int64_t position) {
    auto bytes = segment.read(position, Compaction::step_bytes);
    if (!bytes || bytes->size() < batch_prefix_size) return bytes;
    const std::int64_t first = static_cast<std::int64_t>(batch_prefix_size) +
                               load_big_endian<std::int32_t>(bytes->data() + 8);
    return first > std::ssize(*bytes) ? segment.read(position, first) : bytes;
}

Log::Done Log::read_keys() {
    Compaction& job = *compaction_;
    Segment& segment = *segments_[job.read];
    const auto bytes = read_part(segment, job.position);
    if (!bytes) return fail(bytes.error());
    BatchIterator batches(*bytes);
    while (const auto batch = batches.next()) {
        if (job.transactions.is_discardable(*batch) || batch->is_control()) continue;
        const auto read = for_each_record(*batch, scratch_, [&](const RecordView& record) {
            if (record.key) job.last_of.insert_or_assign(text_of(*record.key), record.offset);
        });
        if (!read) return std::unexpected(LogError::corrupt);
    }
    return job.go_on(job.read, segment.size(), batches.position());
}

/// Puts as many segments together as fit into one (Cleaner.groupSegmentsBySize).
Log::Done Log::begin_cleaned() {
    Compaction& job = *compaction_;
    std::int64_t bytes = 0;
    const Offset base = segments_[job.first]->base();
    if (job.first == 0) job.transactions = CleanedTransactions(aborted_.between(base, job.to));
    for (job.behind = job.first; job.behind < job.read; ++job.behind) {
        bytes += segments_[job.behind]->size();
        const bool fits = bytes <= options_.config.segment_bytes &&
                          segments_[job.behind + 1]->base() - base <= INT32_MAX;
        if (!fits && job.behind > job.first) break;
    }
    auto cleaned = Segment::open(env_.storage(), directory_, base,
                                 segments_[job.behind - 1]->created(), cleaned_suffix);
    if (!cleaned) return fail(cleaned.error());
    job.cleaned = std::move(*cleaned);
    job.copied = job.first;
    job.position = 0;
    return {};
}

/// Does the log need the record at `record`, which lies in `batch`?
bool Log::is_needed(const BatchView& batch, const RecordView& record) const {
    if (batch.is_control()) return true;
    if (!record.key) return false;
    const auto last = compaction_->last_of.find(as_text(*record.key));
    if (last != compaction_->last_of.end() && record.offset < last->second) return false;
    // A key without a value stays for delete.retention.ms: so long a reader may take to see it.
    return record.value || !batch.has_delete_horizon() || compaction_->now < batch.base_timestamp();
}

/// What is left of `batch`. `gone` gets the offsets of the other records.
std::expected<FilteredBatch, BatchError> Log::clean(const BatchView& batch,
                                                    std::vector<Offset>& gone) {
    Compaction& job = *compaction_;
    const WallTime horizon{job.now.value + options_.config.delete_retention.ns / 1'000'000};
    const bool is_discardable = job.transactions.is_discardable(batch);
    // Like a tombstone, a marker stays for delete.retention.ms after the records that it decided.
    const bool is_due = batch.has_delete_horizon() && batch.base_timestamp() <= job.now;
    if (is_discardable && batch.is_control() && !is_due && batch.record_count() > 0)
        return date_marker(batch, horizon);
    const auto keeps = [&](const RecordView& record) {
        if (!is_discardable && is_needed(batch, record)) return true;
        gone.push_back(record.offset);
        return false;
    };
    return filter_batch(batch, keeps, horizon);
}

Log::Done Log::copy_part() {
    Compaction& job = *compaction_;
    if (!job.cleaned)
        if (auto begun = begin_cleaned(); !begun) return begun;
    Segment& segment = *segments_[job.copied];
    const auto bytes = read_part(segment, job.position);
    if (!bytes) return fail(bytes.error());
    BatchIterator batches(*bytes);
    while (const auto batch = batches.next()) {
        std::vector<Offset> gone;
        const auto left = clean(*batch, gone);
        if (!left) return std::unexpected(LogError::corrupt);
        const bool is_last =
            job.copied + 1 == job.behind &&
            job.position + static_cast<std::int64_t>(batches.position()) == segment.size();
        if (left->is_changed) note_gone(*batch, *left, gone);
        if (left->records == 0 && !is_last && !is_last_of_producer(*batch)) continue;
        const std::int64_t at = job.cleaned->size();
        if (auto written = job.cleaned->append(left->bytes); !written) return fail(written.error());
        job.cleaned->note_batch(*BatchView::parse(left->bytes), at,
                                options_.config.index_interval_bytes);
    }
    const auto gone_on = job.go_on(job.copied, segment.size(), batches.position());
    return gone_on && job.copied == job.behind ? swap_in() : gone_on;
}

/// An event for those that lie side by side; with none it says what the dated batch is now.
void Log::note_gone(const BatchView& batch, const FilteredBatch& left,
                    const std::vector<Offset>& gone) {
    trace::RecordsCompacted fact{.partition = traced_,
                                 .batch_offset = batch.base_offset(),
                                 .from = batch.base_offset(),
                                 .to = batch.base_offset(),
                                 .content = content_hash(batch)};
    if (left.records > 0) fact.left = content_hash(*BatchView::parse(left.bytes));
    std::vector<trace::RecordsCompacted>& told = compaction_->gone;
    if (gone.empty()) told.push_back(fact);
    for (std::size_t i = 0; i < gone.size(); ++i) {
        if (i == 0 || gone[i] != gone[i - 1] + 1) {
            fact.from = gone[i];
            told.push_back(fact);
        }
        told.back().to = gone[i] + 1;
    }
}

/// Its batch tells what a producer sent last: without it the next one would seem out of order.
bool Log::is_last_of_producer(const BatchView& batch) const {
    const auto known = producers_.producers().find(batch.producer_id());
    if (known == producers_.producers().end()) return false;
    if (known->second.last() == nullptr)
        return batch.is_control() && batch.producer_epoch() == known->second.epoch;
    return known->second.last()->last_offset == batch.last_offset();
}

Log::Done Log::rename_segment(Offset base, std::string_view from, std::string_view to,
                              bool has_txn_index) {
    for (const std::string_view suffix : all_segment_suffixes) {
        if (suffix == txn_index_suffix && !has_txn_index) continue;
        const std::string name = path_of(base, suffix);
        const auto renamed =
            env_.storage().rename(name + std::string(from), name + std::string(to));
        if (!renamed && renamed.error() != StorageError::not_found)
            return fail(from_storage(renamed.error()));
    }
    const auto synced = env_.storage().sync_directory(directory_);
    if (!synced) return fail(from_storage(synced.error()));
    return {};
}

/// The cleaned segment takes the place of those that it was copied from (LocalLog.replaceSegments).
Log::Done Log::swap_in() {
    Compaction& job = *compaction_;
    job.cleaned->complete_time_index();
    if (auto stored = job.cleaned->store_index(); !stored) return fail(stored.error());
    if (auto synced = job.cleaned->flush(); !synced) return fail(synced.error());
    const Offset base = job.cleaned->base();
    const Offset end = segments_[job.behind]->base();
    std::vector<AbortedTxn> aborted = job.transactions.take_kept();
    const bool has_aborted = !aborted.empty();
    if (has_aborted) {
        const std::string path = path_of(base, txn_index_suffix) + std::string(cleaned_suffix);
        if (auto stored = replace_file(env_.storage(), path, encode_txn_index(aborted)); !stored)
            return fail(stored.error());
    }
    if (auto renamed = rename_segment(base, cleaned_suffix, swap_suffix, has_aborted); !renamed)
        return renamed;
    std::int64_t bytes = 0;
    for (std::size_t i = job.first; i < job.behind; ++i) {
        bytes += segments_[i]->size();
        // The snapshot of the first one is that of the new one.
        const Offset from = i == job.first ? base + 1 : segments_[i]->base();
        if (auto gone = mark_deleted(segments_[i]->base(), from, segments_[i + 1]->base()); !gone)
            return gone;
    }
    if (auto renamed = rename_segment(base, swap_suffix, "", has_aborted); !renamed) return renamed;
    if (has_aborted) aborted_.adopt(base, std::move(aborted));

    const std::int64_t left = job.cleaned->size();
    // Its batches are others now, and not known one by one; those behind keep their places.
    gone_bytes_ += bytes - left;
    const std::size_t marks = marks_until(end);
    if (marks > 0) floor_ = marks_[marks - 1];
    floor_.next = std::max(floor_.next, end);
    marks_.erase(marks_.begin(), marks_.begin() + static_cast<std::ptrdiff_t>(marks));
    const auto at = segments_.begin() + static_cast<std::ptrdiff_t>(job.first);
    *at = std::move(job.cleaned);
    const std::size_t merged = job.behind - job.first - 1;
    segments_.erase(at + 1, at + 1 + static_cast<std::ptrdiff_t>(merged));
    job.read -= merged;
    ++job.first;
    for (const trace::RecordsCompacted& fact : job.gone) env_.tracer().emit(fact);
    job.gone.clear();
    if (left != bytes)
        env_.tracer().emit(trace::LogShrunk{.partition = traced_,
                                            .from = base,
                                            .to = end,
                                            .bytes_before = bytes,
                                            .bytes_after = left});
    return {};
}

/// What a crash left of a compaction: files that were being written go, whole ones take the place
/// of those that they were copied from (LogLoader.removeTempFilesAndCollectSwapFiles).
Log::Done Log::finish_swap(std::vector<std::string>& names) {
    const auto base_in = [](std::string_view name, std::string_view end) -> std::optional<Offset> {
        if (!name.ends_with(end)) return std::nullopt;
        name.remove_suffix(end.size());
        for (const std::string_view suffix : all_segment_suffixes)
            if (const auto base = offset_in_file_name(name, suffix)) return base;
        return std::nullopt;
    };
    const auto remove = [&](const std::string& name) -> Done {
        const auto removed = env_.storage().remove(directory_ + '/' + name);
        return removed ? Done{} : Done{fail(from_storage(removed.error()))};
    };
    Offset unfinished{INT64_MAX};
    std::vector<Offset> whole;
    for (const std::string& name : names)
        if (const auto base = base_in(name, cleaned_suffix)) {
            unfinished = std::min(unfinished, *base);
            if (auto removed = remove(name); !removed) return removed;
        }
    for (const std::string& name : names) {
        const auto base = base_in(name, swap_suffix);
        if (!base) continue;
        if (*base < unfinished)
            whole.push_back(*base);
        else if (auto removed = remove(name); !removed)
            return removed;
    }
    if (whole.empty() && unfinished == Offset{INT64_MAX}) return {};
    std::ranges::sort(whole);
    const auto doubles = std::ranges::unique(whole);
    whole.erase(doubles.begin(), doubles.end());
    for (const Offset base : whole) {
        const std::string log_name = segment_file_name(base, ".log") + std::string(swap_suffix);
        if (std::ranges::binary_search(names, log_name)) {
            auto swap =
                Segment::open(env_.storage(), directory_, base, env_.clock().wall(), swap_suffix);
            if (!swap) return fail(swap.error());
            const auto end = (*swap)->find_end();
            if (!end) return fail(end.error());
            for (const std::string& name : names) {
                const auto other = base_in(name, "");
                if (!other || *other < base || *other >= end->value_or(base + 1)) continue;
                if (auto removed = remove(name); !removed) return removed;
            }
        }
        const bool has_txn_index = std::ranges::binary_search(
            names, segment_file_name(base, txn_index_suffix) + std::string(swap_suffix));
        if (auto renamed = rename_segment(base, swap_suffix, "", has_txn_index); !renamed)
            return renamed;
    }
    auto left = env_.storage().list(directory_);
    if (!left) return fail(from_storage(left.error()));
    names = *std::move(left);
    return {};
}

/// Something else changes the segments: what was copied is of no use.
void Log::abort_compaction() {
    if (!compaction_) return;
    if (compaction_->cleaned)
        for (const std::string_view suffix : segment_suffixes)
            (void)env_.storage().remove(path_of(compaction_->cleaned->base(), suffix) +
                                        std::string(cleaned_suffix));
    compaction_.reset();
}

}  // namespace brokerscope::core
