#include "core/log/log_recovery.h"

#include "core/base/mutant.h"
#include "core/log/checkpoint_file.h"

#include <algorithm>

namespace brokerscope::core {

std::expected<bool, LogError> Log::recover_step() {
    if (failure_) return std::unexpected(*failure_);
    if (!recovery_) return true;
    if (recovery_->segment < segments_.size()) {
        const bool is_trusted = recovery_->segment < recovery_->trusted;
        const auto done = is_trusted ? trust_step() : scan_step();
        if (!done) return std::unexpected(done.error());
        return false;
    }
    if (auto ended = end_recovery(); !ended) return std::unexpected(ended.error());
    return true;
}

std::expected<void, LogError> Log::recover() {
    while (true) {
        const auto done = recover_step();
        if (!done) return std::unexpected(done.error());
        if (*done) return {};
    }
}

Log::Done Log::begin_recovery() {
    recovery_ = std::make_unique<Recovery>();
    auto names = env_.storage().list(directory_);
    if (!names) return fail(from_storage(names.error()));
    if (auto finished = finish_swap(*names); !finished) return finished;
    if (auto loaded = epochs_.load(); !loaded) return fail(loaded.error());
    if (auto opened = open_segments(*names); !opened) return opened;
    if (segments_.empty())
        if (auto added = add_segment(Offset{}); !added) return added;
    log_start_ = log_end_ = segments_.front()->base();
    recovery_->trusted = count_trusted(*names);
    if (recovery_->trusted == 0) begin_scan();
    return {};
}

Offset Log::recovered_start() const {
    return std::max(options_.log_start_offset, segments_.front()->base());
}

/// Nobody reads it any more: nothing in it has to be right, and nothing wrong in it concerns the
/// rest.
bool Log::is_let_go(std::size_t segment) const {
    return segment + 1 < segments_.size() && segments_[segment + 1]->base() <= recovered_start();
}

/// How many segments, from the first on, were left whole.
std::size_t Log::count_trusted(const std::vector<std::string>& names) const {
    std::size_t count = 0;
    while (is_let_go(count)) ++count;
    // The epochs of what is not read are those of the checkpoint. Without it nobody knows them; nor
    // where it was cut for a later start of the log than the one that outlived a power loss.
    if (epochs_.empty() || epochs_.entries().front().start > recovered_start()) return count;
    for (; count < segments_.size(); ++count) {
        const bool is_last = count + 1 == segments_.size();
        const bool is_whole =
            options_.clean || (!is_last && segments_[count + 1]->base() <= options_.recovery_point);
        const bool has_indexes = std::ranges::all_of(segment_suffixes, [&](auto suffix) {
            return std::ranges::binary_search(names,
                                              segment_file_name(segments_[count]->base(), suffix));
        });
        if (!is_whole || !has_indexes || segments_[count]->base() >= recovery_->damaged_index)
            break;
    }
    return count;
}

Log::Done Log::trust_step() {
    Recovery& state = *recovery_;
    Segment& segment = *segments_[state.segment];
    const bool is_last = state.segment + 1 == segments_.size();
    const auto loaded = segment.load_indexes();
    if (!loaded) return fail(loaded.error());
    std::optional<Offset> end;
    if (*loaded && is_last) {
        const auto found = segment.find_end();
        if (!found) return fail(found.error());
        end = *found;
    } else if (*loaded || is_let_go(state.segment)) {
        end = segments_[state.segment + 1]->base();
    }
    if (!end) {
        state.trusted = state.segment;
        begin_scan();
        return {};
    }
    log_end_ = *end;
    if (++state.segment == state.trusted) begin_scan();
    return {};
}

/// From the present segment on everything is read; what is known of the log before it comes from
/// its small files.
void Log::begin_scan() {
    Recovery& state = *recovery_;
    if (state.segment < segments_.size()) log_end_ = segments_[state.segment]->base();
    state.next = log_end_;
    forget_marks(state.segment);
    aborted_.truncate_to(log_end_);
    for (const LeaderEpochCache::Entry& entry : epochs_.entries())
        if (entry.start < state.next) state.epochs.push_back(entry);
    if (!state.epochs.empty()) state.epoch = state.epochs.back().epoch;
    state.knows_producers = state.segment == 0;
}

/// Files that no log needs go: an index without its segment, what a crash left half written, and
/// what was to go anyway.
Log::Done Log::open_segments(const std::vector<std::string>& names) {
    const auto is_orphan = [&](std::string_view name) {
        return std::ranges::any_of(all_segment_suffixes, [&](std::string_view suffix) {
            const auto base = offset_in_file_name(name, suffix);
            return base && !std::ranges::binary_search(names, segment_file_name(*base, ".log"));
        });
    };
    for (const std::string& name : names) {
        if (is_orphan(name) || name.ends_with(".tmp") || name.ends_with(deleted_suffix)) {
            const auto removed = env_.storage().remove(directory_ + '/' + name);
            if (!removed) return fail(from_storage(removed.error()));
        } else if (const auto segment = offset_in_file_name(name, txn_index_suffix)) {
            const auto is_sound = aborted_.load(*segment);
            if (!is_sound) return fail(is_sound.error());
            if (!*is_sound) recovery_->damaged_index = std::min(recovery_->damaged_index, *segment);
        }
        if (const auto snapshot = offset_in_file_name(name, ".snapshot"))
            snapshots_.push_back(*snapshot);
        const auto base = offset_in_file_name(name, ".log");
        if (!base) continue;
        if (auto added = add_segment(*base); !added) return added;
    }
    return {};
}

Log::Done Log::scan_step() {
    Recovery& state = *recovery_;
    Segment& segment = *segments_[state.segment];
    if (state.position == 0) {
        if (segment.base() != state.next) return cut_here();
        if (auto met = meet_snapshot(); !met) return met;
    }
    auto bytes = segment.read(state.position, Recovery::step_bytes);
    if (!bytes) return fail(bytes.error());
    if (bytes->size() >= batch_prefix_size) {
        // A batch larger than a step is read whole, if the file has it.
        const std::int64_t size = static_cast<std::int64_t>(batch_prefix_size) +
                                  load_big_endian<std::int32_t>(bytes->data() + 8);
        if (size > Recovery::step_bytes && size <= segment.size() - state.position) {
            bytes = segment.read(state.position, size);
            if (!bytes) return fail(bytes.error());
        }
    }
    BatchIterator iterator(*bytes);
    std::int64_t accepted = 0;
    bool is_valid = true;
    while (const auto batch = iterator.next()) {
        is_valid = accept(*batch);
        if (!is_valid) break;
        accepted = static_cast<std::int64_t>(iterator.position());
        if (auto met = meet_snapshot(); !met) return met;
    }
    if (state.position == segment.size()) return leave_segment();
    if (!is_valid || accepted == 0) return cut_here();
    return {};
}

/// Takes note of a batch that was found at `position`. False if it does not belong there.
bool Log::accept(const BatchView& batch) {
    Recovery& state = *recovery_;
    if (!batch.check() || batch.base_offset() < state.next) return false;
    if (batch.leader_epoch() < state.epoch) return false;
    Segment& segment = *segments_[state.segment];
    if (batch.last_offset() - segment.base() > INT32_MAX) return false;
    const auto size = static_cast<std::int64_t>(batch.size());
    if (mutated(Mutant::recovery_cuts_one_too_many) && state.position + size == segment.size())
        return false;
    segment.note_batch(batch, state.position, options_.config.index_interval_bytes);
    LeaderEpochCache::add_epoch(state.epochs, batch.leader_epoch(), batch.base_offset());
    mark(batch, hash_of(batch));
    // Of what is deleted only a snapshot tells (UnifiedLog.rebuildProducerState).
    const bool is_kept = batch.next_offset() > recovered_start();
    if (batch.is_idempotent() && is_kept && !mutated(Mutant::recovery_forgets_producers)) {
        const TxnEffect effect = producers_.update(batch);
        if (effect.marker && !state.knows_producers)
            state.unindexed = std::min(state.unindexed, batch.base_offset());
        index_if_aborted(batch, effect);
    }
    state.position += size;
    state.epoch = batch.leader_epoch();
    state.next = batch.next_offset();
    log_end_ = state.next;
    return true;
}

/// A snapshot of the states at exactly this offset stands for all batches before it.
Log::Done Log::meet_snapshot() {
    Recovery& state = *recovery_;
    while (state.snapshot < snapshots_.size() && snapshots_[state.snapshot] <= state.next) {
        const Offset offset = snapshots_[state.snapshot++];
        if (offset != state.next || offset <= recovered_start()) continue;
        const auto loaded = load_snapshot(offset);
        if (!loaded) return std::unexpected(loaded.error());
        state.knows_producers |= *loaded;
    }
    return {};
}

/// Nothing from here on is part of the log.
Log::Done Log::cut_here() {
    Recovery& state = *recovery_;
    for (std::size_t i = state.segment; i < segments_.size(); ++i)
        state.cut_bytes += segments_[i]->size();
    state.cut_bytes -= state.position;
    // A segment that begins elsewhere than the log ends here is no part of it at all.
    const bool keeps_segment = state.position > 0 || segments_[state.segment]->base() == state.next;
    if (auto removed = remove_segments_from(state.segment + (keeps_segment ? 1 : 0)); !removed)
        return removed;
    if (!keeps_segment) return {};
    if (mutated(Mutant::torn_tail_kept)) return leave_segment();
    const auto cut = segments_[state.segment]->truncate(state.position, state.next);
    if (!cut) return fail(cut.error());
    return leave_segment();
}

Log::Done Log::leave_segment() {
    Recovery& state = *recovery_;
    segments_[state.segment]->complete_time_index();
    if (auto stored = segments_[state.segment]->store_index(true); !stored)
        return fail(stored.error());
    ++state.segment;
    state.position = 0;
    return {};
}

/// What DeleteRecords removed stays so, whatever the files still have. Where they have nothing
/// behind it any more, they are of no use (LogLoader.deleteSegmentsIfLogStartGreaterThanLogEnd).
Log::Done Log::begin_where_it_began() {
    if (options_.log_start_offset <= log_start_) return {};
    if (options_.log_start_offset > log_end_) return start_anew_at(options_.log_start_offset);
    log_start_ = options_.log_start_offset;
    if (auto cut = epochs_.truncate_from_start(log_start_); !cut) return fail(cut.error());
    // An epoch without a record is not remembered.
    if (auto cut = epochs_.truncate_from_end(log_end_); !cut) return fail(cut.error());
    return {};
}

Log::Done Log::end_recovery() {
    Recovery& state = *recovery_;
    ASSERT(!segments_.empty());
    if (auto met = meet_snapshot(); !met) return met;
    if (auto removed = remove_snapshots_above(log_end_); !removed) return removed;
    if (auto replaced = epochs_.replace(std::move(state.epochs)); !replaced)
        return fail(replaced.error());
    if (auto begun = begin_where_it_began(); !begun) return begun;
    recovery_point_ =
        options_.clean ? log_end_ : std::clamp(options_.recovery_point, log_start_, log_end_);
    const std::int64_t cut_bytes = state.cut_bytes;
    const bool knows_producers = state.knows_producers;
    const Offset unindexed = state.unindexed;
    recovery_.reset();
    if (unindexed < log_end_) {
        if (auto rebuilt = rebuild_aborted(unindexed); !rebuilt) return rebuilt;
    } else if (!knows_producers) {
        if (auto reloaded = reload_producers(); !reloaded) return reloaded;
    }
    if (auto stored = store_aborted(); !stored) return stored;
    env_.tracer().emit(trace::LogRecovered{.partition = traced_,
                                           .log_start_offset = log_start_,
                                           .log_end_offset = log_end_,
                                           .hw = recovered_high_watermark(),
                                           .cut_bytes = cut_bytes,
                                           .clean = options_.clean});
    return {};
}

}  // namespace brokerscope::core
