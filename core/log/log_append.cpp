// How a log grows: by a leader's batch, or by what a leader sent to its follower.

#include "core/base/log_hash.h"
#include "core/base/mutant.h"
#include "core/log/log.h"
#include "core/record/recompressed_batch.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// What a follower may append of what it was sent.
struct Accepted {
    BytesView bytes;
    Offset first;
    Offset last{-1};
    WallTime latest{-1};
    std::int64_t records = 0;
};

/// All batches have to be valid and in order, or none is taken. What is cut off at the end, or is
/// of a later epoch than we know, is not taken and no error.
std::expected<Accepted, LogError> accept_batches(BytesView batches, Offset log_end,
                                                 LeaderEpoch current_epoch) {
    Accepted accepted;
    Offset next = log_end;
    BatchIterator iterator(batches);
    std::size_t end = 0;
    while (const auto batch = iterator.next()) {
        if (batch->leader_epoch() > current_epoch) break;
        if (!batch->check()) return std::unexpected(LogError::corrupt);
        if (batch->base_offset() < next) return std::unexpected(LogError::out_of_order);
        if (end == 0) accepted.first = batch->base_offset();
        accepted.last = batch->last_offset();
        accepted.latest = std::max(accepted.latest, batch->max_timestamp());
        accepted.records += batch->last_offset_delta() + std::int64_t{1};
        next = batch->next_offset();
        end = iterator.position();
    }
    const auto& error = iterator.error();
    if (error && error->reason != BatchFault::truncated) return std::unexpected(LogError::corrupt);
    accepted.bytes = batches.first(end);
    return accepted;
}

}  // namespace

std::expected<std::optional<AppendInfo>, LogError> Log::judge_producer(
    const BatchView& batch, const TransactionProof& proof) {
    if (!batch.is_idempotent()) return std::nullopt;
    if (mutated(Mutant::deduplication_off)) return std::nullopt;
    const auto known = producers_.check(batch, proof);
    if (!known) return std::unexpected(known.error());
    if (!*known) return std::nullopt;
    const BatchMetadata& original = **known;
    env_.tracer().emit(trace::BatchDeduplicated{.partition = traced_,
                                                .base_offset = original.base_offset(),
                                                .count = original.offset_delta + 1,
                                                .producer_id = batch.producer_id(),
                                                .base_sequence = batch.base_sequence()});
    // Kafka returns the timestamp with CreateTime too (UnifiedLog.append).
    return AppendInfo{.base_offset = original.base_offset(),
                      .last_offset = original.last_offset,
                      .records = original.offset_delta + 1,
                      .duplicate = true,
                      .append_time = original.timestamp};
}

std::expected<AppendInfo, LogError> Log::append_as_leader(const ValidatedBatch& batch,
                                                          LeaderEpoch epoch,
                                                          const TransactionProof& proof) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    const auto repeated = judge_producer(batch.view(), proof);
    if (!repeated) return std::unexpected(repeated.error());
    if (*repeated) return **repeated;
    const std::int64_t skipped = mutated_once(Mutant::leader_skips_offset) ? 1 : 0;
    const Offset first = log_end_ + skipped;
    const auto stored = in_wanted_codec(batch, first);
    if (!stored) return std::unexpected(stored.error());
    return append_one(*stored, first, epoch, options_.config.message_timestamp_type);
}

std::expected<AppendInfo, LogError> Log::append_own(BytesView batch, LeaderEpoch epoch) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    const auto view = BatchView::parse(batch);
    ASSERT(view && view->size() == batch.size() && view->check(), "we built no valid batch");
    return append_one(*view, log_end_, epoch);
}

/// What is to lie at `first`: the bytes as they came, unless the topic wants another codec or the
/// header tells a wrong time (LogValidator.java). Those are in `scratch_`.
std::expected<BatchView, LogError> Log::in_wanted_codec(const ValidatedBatch& batch, Offset first) {
    const BatchView& sent = batch.view();
    const auto anew = options_.config.recompression(sent.codec());
    if (!anew && sent.max_timestamp() == batch.latest()) return sent;
    if (!anew) {
        scratch_.assign(sent.bytes().begin(), sent.bytes().end());
        stamp_max_timestamp(scratch_, batch.latest());
        return *BatchView::parse(scratch_);
    }
    recompress(sent, batch.records(), *anew, scratch_);
    if (std::cmp_greater(scratch_.size(), options_.config.max_message_bytes))
        return std::unexpected(LogError::too_large_for_topic);
    const auto stored = BatchView::parse(scratch_);
    ASSERT(stored && stored->size() == scratch_.size(), "we compressed to no valid batch");
    env_.tracer().emit(
        trace::BatchRecompressed{.partition = traced_,
                                 .base_offset = first,
                                 .count = sent.record_count(),
                                 .content = content_hash(sent),
                                 .stored = content_hash(*stored),
                                 .bytes_before = static_cast<std::int32_t>(sent.size()),
                                 .bytes_after = static_cast<std::int32_t>(scratch_.size())});
    return *stored;
}

/// Pre: nobody writes to `batch`, but that it may be `scratch_`.
std::expected<AppendInfo, LogError> Log::append_one(const BatchView& batch, Offset first,
                                                    LeaderEpoch epoch, TimestampType type) {
    ASSERT(epochs_.empty() || epoch >= *epochs_.latest_epoch(), "a leader of the past appends");
    const bool stamps_time = type == TimestampType::log_append_time;
    const WallTime latest = stamps_time ? env_.clock().wall() : batch.max_timestamp();
    const Offset last = first + batch.last_offset_delta();
    const auto bytes = static_cast<std::int64_t>(batch.size());
    if (bytes > options_.config.segment_bytes)
        return std::unexpected(LogError::too_large_for_segment);
    if (auto room = make_room(bytes, last, latest); !room) return std::unexpected(room.error());
    const auto written =
        write_one((stamps_time ? with_time(batch, latest) : batch).stamped(first, epoch));
    if (!written) return std::unexpected(written.error());
    return AppendInfo{.base_offset = first,
                      .last_offset = last,
                      .records = last - first + 1,
                      .bytes = bytes,
                      .append_time = stamps_time ? latest : WallTime{-1}};
}

/// The batch with the time at which it came, in `scratch_`: its checksum is another one.
BatchView Log::with_time(const BatchView& batch, WallTime now) {
    if (batch.bytes().data() != scratch_.data())
        scratch_.assign(batch.bytes().begin(), batch.bytes().end());
    stamp_append_time(scratch_, now);
    return *BatchView::parse(scratch_);
}

std::expected<AppendInfo, LogError> Log::append_as_follower(BytesView batches,
                                                            LeaderEpoch current_epoch) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    const auto accepted = accept_batches(batches, log_end_, current_epoch);
    if (!accepted) return std::unexpected(accepted.error());
    if (accepted->bytes.empty())
        return AppendInfo{.base_offset = log_end_, .last_offset = log_end_ - 1};
    const auto bytes = static_cast<std::int64_t>(accepted->bytes.size());
    // Kafka's smallest segment holds a whole fetch of the default size (LogConfig). Ours can be
    // smaller, and compaction can grow it, which must not stop a follower.
    constexpr std::int64_t smallest_in_kafka = 1 << 20;
    if (bytes > std::max<std::int64_t>(options_.config.segment_bytes, smallest_in_kafka))
        return std::unexpected(LogError::too_large_for_segment);
    if (auto room = make_room(bytes, accepted->last, accepted->latest); !room)
        return std::unexpected(room.error());
    const auto written = write_copies(accepted->bytes);
    if (!written) return std::unexpected(written.error());
    return AppendInfo{.base_offset = accepted->first,
                      .last_offset = accepted->last,
                      .records = accepted->records,
                      .bytes = bytes};
}

/// Rolls if the active segment cannot take `bytes` up to offset `last`, or is too old for a batch
/// of `latest` (LogSegment.shouldRoll): one append is never split.
Log::Done Log::make_room(std::int64_t bytes, Offset last, WallTime latest) {
    const TopicConfig& config = options_.config;

    if (active().size() == 0) return {};
    // Only what is not appended to any more is compacted (LogConfig.maxSegmentMs).
    const Duration span = config.compacted
                              ? std::min(config.segment_time, config.max_compaction_lag)
                              : config.segment_time;
    const std::int64_t waited = active().waited_ms(latest, env_.clock().wall());
    const bool is_full = active().size() > config.segment_bytes - bytes ||
                         last - active().base() > INT32_MAX ||
                         active().is_index_full(config.segment_index_bytes) ||
                         waited > (span - active().jitter()).ns / 1'000'000;
    return is_full ? roll() : Done{};
}

/// Epochs before bytes: an epoch that begins where the log ends is dropped by recovery, a batch
/// whose epoch is unknown would make two histories look alike.
Log::Done Log::assign_epoch(const BatchView& batch) {
    const auto assigned = epochs_.assign(batch.leader_epoch(), batch.base_offset());
    return assigned ? Done{} : fail(assigned.error());
}

/// A leader's batch. Pre: the active segment has room for it.
Log::Done Log::write_one(const BatchView& batch) {
    if (auto assigned = assign_epoch(batch); !assigned) return assigned;
    const std::int64_t position = active().size();
    const auto prefix = batch.stamped_prefix();
    const BytesView rest = batch.bytes().subspan(prefix.size());
    if (auto written = active().append(prefix, rest); !written) return fail(written.error());
    note_written(batch, position, trace::Role::leader);
    return end_writing();
}

/// What a leader sent. Pre: the batches are valid and in order, and the active segment has room.
Log::Done Log::write_copies(BytesView batches) {
    BatchIterator new_epochs(batches);
    while (const auto batch = new_epochs.next())
        if (auto assigned = assign_epoch(*batch); !assigned) return assigned;
    std::int64_t position = active().size();
    if (auto written = active().append(batches); !written) return fail(written.error());
    BatchIterator iterator(batches);
    while (const auto batch = iterator.next()) {
        note_written(*batch, position, trace::Role::follower);
        position += static_cast<std::int64_t>(batch->size());
    }
    ASSERT(position == active().size(), "the file holds what the index says");
    return end_writing();
}

void Log::note_written(const BatchView& batch, std::int64_t position, trace::Role role) {
    const ContentHash content = hash_of(batch);
    active().note_batch(batch, position, options_.config.index_interval_bytes);
    const TxnEffect effect = batch.is_idempotent() ? producers_.update(batch) : TxnEffect{};
    mark(batch, content);
    log_end_ = batch.next_offset();
    emit_appended(batch, content, role);
    if (!batch.is_transactional()) return;
    index_if_aborted(batch, effect);
    emit_effect(batch, effect, content, role);
}

Log::Done Log::end_writing() {
    ASSERT(log_end_ == marks_.back().next && log_end_ > active().base());
    if (auto stored = active().store_index(); !stored) return fail(stored.error());
    if (auto stored = store_aborted(); !stored) return stored;
    return flush_if_due();
}

/// Replicas are compared by what their logs tell: where nobody listens, nobody compares.
ContentHash Log::hash_of(const BatchView& batch) const {
    return env_.tracer().is_heard() ? content_hash(batch) : ContentHash{batch.crc()};
}

void Log::mark(const BatchView& batch, ContentHash content) {
    const Mark before = marks_.empty() ? floor_ : marks_.back();
    ASSERT(before.next <= batch.base_offset());
    const std::uint64_t hash = log_hash_of(batch.base_offset(), batch.leader_epoch(), content);
    marks_.push_back({.next = batch.next_offset(),
                      .end_bytes = before.end_bytes + static_cast<std::int64_t>(batch.size()),
                      .hash = before.hash + hash});
}

void Log::emit_appended(const BatchView& batch, ContentHash content, trace::Role role) {
    env_.tracer().emit(trace::BatchAppended{.partition = traced_,
                                            .base_offset = batch.base_offset(),
                                            .count = batch.last_offset_delta() + 1,
                                            .epoch = batch.leader_epoch(),
                                            .bytes = static_cast<std::int32_t>(batch.size()),
                                            .content = content,
                                            .role = role,
                                            .control = batch.is_control(),
                                            .producer_id = batch.producer_id(),
                                            .producer_epoch = batch.producer_epoch(),
                                            .base_sequence = batch.base_sequence()});
}

Log::Done Log::flush_if_due() {
    if (log_end_ - recovery_point_ < options_.config.flush_messages) return {};
    return flush();
}

}  // namespace brokerscope::core
