// Which records a ShareFetch gets (SharePartition.acquire).
#include "core/base/mutant.h"
#include "core/share/share_partition.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

class SharePartition::Acquisition {
public:
    Acquisition(SharePartition& owner, const ShareDemand& demand,
                std::span<const ShareLogBatch> batches, Instant now)
        : owner_(owner),
          settings_(owner.settings_),
          demand_(demand),
          batches_(batches),
          now_(now),
          throttled_from_(std::max(2, (settings_.delivery_limit + 1) / 2)) {}

    std::vector<AcquiredRecords> run(std::int64_t from) {
        std::int64_t end = batches_.back().end;
        left_ = settings_.max_record_locks - (owner_.end_offset() - owner_.start_);
        if (left_ <= 0) {  // only records that are already in flight can be delivered
            left_ = owner_.end_offset() - from;
            end = std::min(end, owner_.end_offset());
        }
        left_ = std::min(left_, demand_.max_records);
        std::int64_t at = std::max(from, batches_.front().first);
        owner_.archive_missing(from, at, trace::ShareCause::gap);
        while (at < end && left_ > 0) {
            const auto after = owner_.spans_.upper_bound(at);
            if (owner_.covers(at))
                at = redeliver(at, std::min(end, std::prev(after)->second.batch_end));
            else
                at = deliver(at, after == owner_.spans_.end() ? end : std::min(end, after->first));
        }
        owner_.advance();
        return std::move(acquired_);
    }

private:
    static bool is_available(const Span& span) {
        return span.state == DeliveryState::available ||
               (mutated(Mutant::share_lock_ignored) && span.is_held());
    }

    /// The log's batches that end after `offset`.
    auto batches_from(std::int64_t offset) const {
        return std::span(std::ranges::upper_bound(batches_, offset, {}, &ShareLogBatch::end),
                         batches_.end());
    }

    /// Starts the first delivery of one range. Returns where it ends.
    std::int64_t deliver(std::int64_t first, std::int64_t end) {
        if (left_ < end - first) {
            const ShareLogBatch& last = batches_from(first + left_ - 1).front();
            end = std::min(end, last.first < first + left_ ? last.end : first + left_);
        }
        for (const ShareLogBatch& batch : batches_from(first)) {
            if (demand_.is_record_limit || batch.first >= end) break;
            if (batch.first > first && batch.first - first >= demand_.batch_size) end = batch.first;
        }
        owner_.spans_[first] = {end, first, end};
        lock(first, demand_.is_record_limit ? std::min(end, first + left_) : end);
        return end;
    }

    /// Records that keep failing are delivered in ever smaller sets, and finally alone, so that one
    /// bad record does not take its whole batch to the delivery limit.
    std::int64_t redeliver(std::int64_t first, std::int64_t end) {
        const auto spans = owner_.isolate(first, end);
        const bool is_throttled = std::ranges::any_of(spans, [&](const Entry& entry) {
            return is_available(entry.second) && entry.second.deliveries >= throttled_from_;
        });
        std::int64_t most = demand_.is_record_limit ? left_ : end - first;
        if (is_throttled && !acquired_.empty()) most = 0;
        std::int64_t count = 0;
        bool is_halved = false;
        for (const auto& [offset, span] : spans) {
            if (count >= most) break;
            if (offset < first || !is_available(span)) continue;
            if (settings_.delivery_limit > 2 && span.deliveries == settings_.delivery_limit - 1) {
                if (count > 0) break;
                most = 1;
            }
            if (span.deliveries >= throttled_from_ && !std::exchange(is_halved, true)) {
                const int halvings = std::min(span.deliveries - throttled_from_ + 1, 62);
                const auto part =
                    std::max<std::int64_t>(1, (span.batch_end - span.batch_first) >> halvings);
                if (part > count) most = std::min(most, part);
            }
            first = std::min(span.end, offset + most - count);
            count += first - offset;
            lock(offset, first);
        }
        if (is_throttled) left_ = 0;
        return end;
    }

    /// Pre: [first, end) is available, and lies in one span.
    void lock(std::int64_t first, std::int64_t end) {
        left_ -= end - first;
        for (const ShareLogBatch& batch : batches_from(first)) {
            if (batch.first >= end) break;
            if (batch.is_aborted)
                owner_.archive_missing(std::max(first, batch.first), std::min(end, batch.end),
                                       trace::ShareCause::aborted);
        }
        for (auto& [offset, span] : owner_.isolate(first, end)) {
            if (!is_available(span)) continue;
            span.state = DeliveryState::acquired;
            span.holder = demand_.member;
            span.expires = now_ + settings_.lock_duration;
            ++span.deliveries;
            const bool continues = offset > span.batch_first && !acquired_.empty() &&
                                   acquired_.back().last_offset + 1 == offset &&
                                   acquired_.back().delivery_count == span.deliveries;
            if (!continues) acquired_.push_back({offset, offset, span.deliveries});
            acquired_.back().last_offset = span.end - 1;
        }
    }

    SharePartition& owner_;
    const ShareSettings& settings_;
    const ShareDemand& demand_;
    std::span<const ShareLogBatch> batches_;
    Instant now_;
    std::int32_t throttled_from_;  ///< a delivery count
    std::int64_t left_ = 0;
    std::vector<AcquiredRecords> acquired_;
};

std::vector<AcquiredRecords> SharePartition::acquire(const ShareDemand& demand,
                                                     std::span<const ShareLogBatch> batches,
                                                     Instant now) {
    ASSERT(!batches.empty());
    const auto from = next_offset();
    if (!from) return {};
    std::vector<AcquiredRecords> acquired = Acquisition(*this, demand, batches, now).run(*from);
    for (const AcquiredRecords& range : acquired)
        tracer_.emit(trace::ShareAcquired{
            group_, partition_, Offset{range.first_offset},
            range.last_offset - range.first_offset + 1, demand.member.client, range.delivery_count,
            settings_.delivery_limit, settings_.lock_duration.ns / milliseconds(1).ns});
    return acquired;
}

}  // namespace brokerscope::core
