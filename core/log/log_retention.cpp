// What a log no longer keeps: old segments, and too many of them (UnifiedLog.deleteOldSegments).

#include "core/log/log.h"

#include <algorithm>

namespace brokerscope::core {

Log::Done Log::advance_start(Offset to, trace::StartMove reason) {
    if (auto usable = check_usable(); !usable) return usable;
    if (to <= log_start_) return {};
    ASSERT(to <= log_end_, "a log cannot begin behind its end");
    const Offset from = std::exchange(log_start_, to);
    recovery_point_ = std::max(recovery_point_, to);
    if (auto cut = epochs_.truncate_from_start(to); !cut) return fail(cut.error());
    env_.tracer().emit(trace::LogStartAdvanced{
        .partition = traced_, .log_start_offset = to, .from = from, .reason = reason});
    return {};
}

/// How many segments, from the oldest on, are due and hold nothing that is not committed.
template <class IsDue>
std::size_t Log::count_expired(Offset high_watermark, IsDue&& is_due) const {
    std::size_t count = 0;
    for (; count < segments_.size(); ++count) {
        const Segment& segment = *segments_[count];
        const bool is_last = count + 1 == segments_.size();
        const Offset end = is_last ? log_end_ : segments_[count + 1]->base();
        if (high_watermark < end || (is_last && segment.size() == 0) || !is_due(segment)) break;
    }
    return count;
}

/// The log begins behind its first `segments`; there is always one to append to.
Log::Done Log::let_go(std::size_t segments, trace::StartMove reason) {
    if (segments == segments_.size())
        if (auto rolled = roll(); !rolled) return rolled;
    ASSERT(segments < segments_.size());
    return advance_start(segments_[segments]->base(), reason);
}

std::expected<bool, LogError> Log::retain_step(Offset high_watermark) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    if (segments_.size() > 1 && segments_[1]->base() <= log_start_) {
        if (auto gone = mark_oldest_deleted(); !gone) return std::unexpected(gone.error());
        return true;
    }
    const TopicConfig& config = options_.config;
    if (!config.deletes) return false;
    std::size_t expired = 0;
    trace::StartMove reason = trace::StartMove::size;
    if (config.retention_bytes >= 0) {
        std::int64_t excess = size_bytes() - config.retention_bytes;
        expired = count_expired(high_watermark, [&](const Segment& segment) {
            excess -= segment.size();
            return excess >= 0;
        });
    }
    if (expired == 0 && config.retention_time >= Duration{}) {
        reason = trace::StartMove::time;
        const std::int64_t oldest_ms =
            env_.clock().wall().value - config.retention_time.ns / 1'000'000;
        expired = count_expired(high_watermark, [&](const Segment& segment) {
            return segment.largest_timestamp().value < oldest_ms;
        });
    }
    if (expired == 0) return false;
    if (auto moved = let_go(expired, reason); !moved) return std::unexpected(moved.error());
    return true;
}

/// The files of a segment that nobody reads any more, and the snapshots in [from, to), stay for a
/// while under another name: who has one open may go on reading (LocalLog.deleteSegmentFiles).
Log::Done Log::mark_deleted(Offset base, Offset snapshots_from, Offset snapshots_to) {
    // The log file first: what a power loss leaves of the others is an index without a segment.
    std::vector<std::string> names;
    for (const std::string_view suffix : segment_suffixes) names.push_back(path_of(base, suffix));
    if (aborted_.has_file(base)) names.push_back(path_of(base, txn_index_suffix));
    aborted_.forget(base);
    std::erase_if(snapshots_, [&](Offset offset) {
        if (offset < snapshots_from || offset >= snapshots_to) return false;
        names.push_back(path_of(offset, ".snapshot"));
        return true;
    });
    for (std::string& name : names) {
        std::string other = name + std::string(deleted_suffix);
        const auto renamed = env_.storage().rename(name, other);
        if (!renamed && renamed.error() != StorageError::not_found)
            return fail(from_storage(renamed.error()));
        name = std::move(other);
    }
    deleted_.emplace_back(env_.clock().now() + options_.config.file_delete_delay, std::move(names));
    if (!removal_timer_.armed()) removal_timer_.arm_at(deleted_.front().first);
    return {};
}

Log::Done Log::mark_oldest_deleted() {
    ASSERT(segments_.size() > 1 && segments_[1]->base() <= log_start_);
    abort_compaction();
    const Offset base = segments_[0]->base();
    const Offset next = segments_[1]->base();
    const std::int64_t bytes = segments_[0]->size();
    segments_.erase(segments_.begin());
    gone_bytes_ += bytes;
    const std::size_t marks = marks_until(next);
    if (marks > 0) floor_ = marks_[marks - 1];
    marks_.erase(marks_.begin(), marks_.begin() + static_cast<std::ptrdiff_t>(marks));
    if (floor_.next < next) floor_ = {.next = next, .end_bytes = gone_bytes_, .hash = floor_.hash};
    if (auto marked = mark_deleted(base, Offset{}, next); !marked) return marked;
    env_.tracer().emit(
        trace::LogShrunk{.partition = traced_, .from = base, .to = next, .bytes_before = bytes});
    return {};
}

void Log::on_removal_due() {
    if (failure_ || deleted_.empty()) return;
    for (const std::string& name : deleted_.front().second) {
        const auto removed = env_.storage().remove(name);
        if (removed || removed.error() == StorageError::not_found) continue;
        // The next call on the log reports it.
        (void)fail(from_storage(removed.error()));
        return;
    }
    deleted_.pop_front();
    if (!deleted_.empty()) removal_timer_.arm_at(deleted_.front().first);
}

}  // namespace brokerscope::core
