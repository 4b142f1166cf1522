#include "sim/judge/view/replica_log.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {
constexpr std::size_t cut_kept = 64;
}

std::size_t ReplicaLog::lower_bound(core::Offset offset) const {
    std::size_t low = 0;
    std::size_t high = size();
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        if ((*this)[middle].end() <= offset) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

core::Offset ReplicaLog::end_of_bytes(core::Offset base, std::int64_t bytes) const {
    const std::size_t first = lower_bound(base);
    const auto before = [this](std::size_t block) {
        return block == 0 ? 0 : full_ends_[block - 1];
    };
    std::int64_t limit = before(first / block_batches) + bytes;
    for (std::size_t i = first / block_batches * block_batches; i < first; ++i)
        limit += (*this)[i].bytes;
    // Whole blocks by one search, the rest one by one.
    const auto block =
        static_cast<std::size_t>(std::ranges::upper_bound(full_ends_, limit) - full_ends_.begin());
    std::size_t at = block * block_batches;
    for (std::int64_t end = before(block); at < size() && end + (*this)[at].bytes <= limit; ++at)
        end += (*this)[at].bytes;
    return at <= first ? base : (*this)[at - 1].end();
}

void ReplicaLog::append(const LogBatch& batch) {
    // A log that was cut without an event saying so (a damaged disk) goes on with what was written.
    if (!empty() && batch.base < (*this)[size() - 1].end()) truncate(batch.base);
    tail_.push_back(batch);
    records_ += batch.count;
    bytes_ += batch.bytes;
    if (tail_.size() < block_batches) return;
    full_.push_back(std::make_shared<const Block>(std::move(tail_)));
    full_ends_.push_back(bytes_);
    tail_ = {};
}

void ReplicaLog::truncate(core::Offset offset) {
    if (empty() || (*this)[size() - 1].end() <= offset) return;
    last_cut_.clear();
    while (!empty() && (*this)[size() - 1].end() > offset) {
        if (tail_.empty()) {
            // The last block is shared: what stays of it is copied.
            tail_ = *full_.back();
            full_.pop_back();
            full_ends_.pop_back();
        }
        records_ -= tail_.back().count;
        bytes_ -= tail_.back().bytes;
        last_cut_.push_back(tail_.back());
        tail_.pop_back();
    }
    while (!gaps_.empty() && gaps_.back().from >= offset) gaps_.pop_back();
    if (!gaps_.empty()) gaps_.back().to = std::min(gaps_.back().to, offset);
    const core::Offset end = empty() ? core::Offset{0} : (*this)[size() - 1].end();
    std::erase_if(damaged_, [&](core::Offset base) { return base >= end; });
    std::erase_if(transactions_, [&](const LogTransaction& one) { return one.first >= end; });
    for (LogTransaction& one : transactions_)
        if (one.marker >= end) one = {one.producer, one.first};
    std::ranges::reverse(last_cut_);
    if (last_cut_.size() > cut_kept) last_cut_.resize(cut_kept);
}

void ReplicaLog::clear() { *this = {}; }

void ReplicaLog::compact(core::Offset from, core::Offset to) {
    // Those that it touches become one with it.
    const auto first = std::ranges::lower_bound(gaps_, from, {}, &Gap::to);
    const auto behind = std::ranges::upper_bound(first, gaps_.end(), to, {}, &Gap::from);
    Gap whole{from, to};
    if (first != behind) whole = {std::min(from, first->from), std::max(to, std::prev(behind)->to)};
    gaps_.insert(gaps_.erase(first, behind), whole);
}

bool ReplicaLog::holds(core::Offset offset) const {
    const auto gap = std::ranges::upper_bound(gaps_, offset, {}, &Gap::to);
    return gap == gaps_.end() || offset < gap->from;
}

void ReplicaLog::damage(core::Offset base) {
    if (std::ranges::find(damaged_, base) == damaged_.end()) damaged_.push_back(base);
}

bool ReplicaLog::is_damaged(core::Offset offset) const {
    if (damaged_.empty()) return false;
    const std::size_t at = lower_bound(offset);
    return at < size() && std::ranges::find(damaged_, (*this)[at].base) != damaged_.end();
}

void ReplicaLog::open_transaction(core::ProducerId producer, core::Offset first) {
    transactions_.push_back({producer, first});
}

void ReplicaLog::end_transaction(core::ProducerId producer, core::Offset marker, bool commit) {
    const auto latest = std::ranges::find(transactions_.rbegin(), transactions_.rend(), producer,
                                          &LogTransaction::producer);
    if (latest == transactions_.rend() || latest->marker)
        return transactions_.push_back({producer, marker, marker, commit});
    latest->marker = marker;
    latest->is_committed = commit;
}

const LogTransaction* ReplicaLog::transaction_of(const LogBatch& batch) const {
    if (batch.producer == core::no_producer_id) return nullptr;
    const auto behind =
        std::ranges::upper_bound(transactions_, batch.base, {}, &LogTransaction::first);
    for (const LogTransaction& one :
         std::ranges::subrange(transactions_.begin(), behind) | std::views::reverse)
        if (one.producer == batch.producer)
            return one.marker.value_or(batch.base) >= batch.base ? &one : nullptr;
    return nullptr;
}

core::Offset ReplicaLog::last_stable_offset(core::Offset hw) const {
    for (const LogTransaction& one : transactions_)
        if (one.marker.value_or(hw) >= hw) return std::min(one.first, hw);
    return hw;
}

bool ReplicaLog::operator==(const ReplicaLog& other) const {
    if (size() != other.size()) return false;
    for (std::size_t i = 0; i < full_.size(); ++i)
        if (full_[i] != other.full_[i] && *full_[i] != *other.full_[i]) return false;
    return tail_ == other.tail_ && gaps_ == other.gaps_ && damaged_ == other.damaged_ &&
           transactions_ == other.transactions_;
}

core::Offset agreed_end(const ReplicaLog& one, const ReplicaLog& other, core::Offset to) {
    while (to > core::Offset{0}) {
        const std::size_t mine = one.lower_bound(to - 1);
        const std::size_t theirs = other.lower_bound(to - 1);
        if (mine == one.size() || theirs == other.size()) return core::Offset{0};
        const LogBatch& batch = one[mine];
        const LogBatch& twin = other[theirs];
        // What one of them has let go cannot be compared.
        if (batch.base >= to || twin.base >= to) return core::Offset{0};
        if (batch.base == twin.base && batch.epoch == twin.epoch && batch.content == twin.content)
            return to;
        to = std::min(batch.base, twin.base);
    }
    return to;
}

}  // namespace brokerscope::sim
