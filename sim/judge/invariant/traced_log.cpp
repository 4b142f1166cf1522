#include "sim/judge/invariant/traced_log.h"

#include "core/base/log_hash.h"

#include <algorithm>

namespace brokerscope::sim {

void TracedLog::append(core::Offset base, std::int32_t count, core::LeaderEpoch epoch,
                       trace::ContentHash content) {
    const std::uint64_t before = batches_.empty() ? 0 : batches_.back().sum;
    batches_.push_back(
        {base, count, epoch, content, before + core::log_hash_of(base, epoch, content)});
}

void TracedLog::truncate(core::Offset to) {
    while (!batches_.empty() && batches_.back().end() > to) batches_.pop_back();
}

void TracedLog::restart_at(core::Offset start) {
    batches_.clear();
    start_ = start;
}

std::uint64_t TracedLog::sum_below(core::Offset offset) const {
    // Nearly every question is about the end.
    if (!batches_.empty() && batches_.back().end() <= offset) return batches_.back().sum;
    const auto above = std::ranges::upper_bound(batches_, offset, {}, &Batch::end);
    return above == batches_.begin() ? 0 : std::prev(above)->sum;
}

std::uint64_t TracedLog::hash_between(core::Offset from, core::Offset to) const {
    return from < to ? sum_below(to) - sum_below(from) : 0;
}

void TracedLog::copy_prefix(const TracedLog& other, core::Offset offset) {
    start_ = other.start_;
    const auto end = std::ranges::upper_bound(other.batches_, offset, {}, &Batch::end);
    batches_.assign(other.batches_.begin(), end);
}

}  // namespace brokerscope::sim
