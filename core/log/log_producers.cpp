// A log's producer states and their snapshot files.

#include "core/log/checkpoint_file.h"
#include "core/log/log.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

constexpr std::int64_t replay_bytes = 1 << 20;

}  // namespace

void Log::remove_expired_producers() {
    const std::size_t before = producers_.producers().size();
    producers_.remove_expired(env_.clock().wall(), options_.producer_id_expiration);
    const std::size_t expired = before - producers_.producers().size();
    if (expired > 0)
        env_.tracer().emit(trace::ProducersExpired{traced_, static_cast<std::int32_t>(expired)});
}

/// Writes the snapshot of the states at the log's end. It is not synced: a damaged one is noticed
/// by its checksum, and an older one or the log itself takes its place.
Log::Done Log::write_snapshot() {
    auto file = env_.storage().open(path_of(log_end_, ".snapshot"), OpenMode::create_or_open);
    if (!file) return fail(from_storage(file.error()));
    const auto cut = (*file)->truncate(0);
    if (!cut) return fail(from_storage(cut.error()));
    const auto written = (*file)->write(0, producers_.encode_snapshot());
    if (!written) return fail(from_storage(written.error()));
    if (snapshots_.empty() || snapshots_.back() != log_end_) snapshots_.push_back(log_end_);
    ASSERT(std::ranges::is_sorted(snapshots_));
    return {};
}

Log::Done Log::remove_snapshots_above(Offset offset) {
    while (!snapshots_.empty() && snapshots_.back() > offset) {
        const auto removed = env_.storage().remove(path_of(snapshots_.back(), ".snapshot"));
        if (!removed && removed.error() != StorageError::not_found)
            return fail(from_storage(removed.error()));
        snapshots_.pop_back();
    }
    return {};
}

/// The states become those of the snapshot at `offset`. False, and unchanged, if it is damaged.
std::expected<bool, LogError> Log::load_snapshot(Offset offset) {
    const auto bytes = read_file(env_.storage(), path_of(offset, ".snapshot"));
    if (!bytes && bytes.error() == LogError::too_large) return false;
    if (!bytes) return fail(bytes.error());
    ProducerStateManager loaded;
    if (!*bytes || !loaded.decode_snapshot(**bytes)) return false;
    producers_ = std::move(loaded);
    remove_expired_producers();  // ProducerStateManager.loadFromSnapshot
    return true;
}

/// After a truncation: the latest snapshot, and the batches behind it once more
/// (ProducerStateManager.truncateAndReload). Older batches of the window of five are forgotten.
Log::Done Log::reload_producers(Offset index_from) {
    producers_.clear();
    Offset from = log_start_;
    // One that is not behind the start tells of records that are gone, and not of all of them
    // (ProducerStateManager.truncateAndReload).
    for (std::size_t i = snapshots_.size(); i > 0 && snapshots_[i - 1] > log_start_; --i) {
        if (snapshots_[i - 1] > index_from) continue;
        const auto loaded = load_snapshot(snapshots_[i - 1]);
        if (!loaded) return std::unexpected(loaded.error());
        if (!*loaded) continue;
        from = snapshots_[i - 1];
        break;
    }
    return replay_producers(from, index_from);
}

Log::Done Log::replay_producers(Offset from, Offset index_from) {
    while (from < log_end_) {
        const auto part =
            read({.start = from, .max_bytes = replay_bytes, .end = log_end_, .min_one = true});
        if (!part) return std::unexpected(part.error());
        if (part->bytes.empty()) return {};  // a log may end inside a gap of offsets
        BatchIterator iterator(part->bytes.view());
        while (const auto batch = iterator.next()) {
            if (!batch->is_idempotent()) continue;
            const TxnEffect effect = producers_.update(*batch);
            if (batch->base_offset() >= index_from) index_if_aborted(*batch, effect);
        }
        from = part->next_offset;
    }
    return {};
}

}  // namespace brokerscope::core
