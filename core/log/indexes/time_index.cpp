#include "core/log/indexes/time_index.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::core {

void TimeIndex::append(const TimedOffset& latest) {
    if (latest.timestamp <= last().timestamp) return;
    const std::int64_t relative = latest.offset - base_;
    ASSERT(relative >= 0 && relative <= INT32_MAX);
    ASSERT(entries_.empty() || relative > entries_.back().relative);
    entries_.push_back({latest.timestamp, static_cast<std::int32_t>(relative)});
}

Bytes TimeIndex::encode(std::size_t first) const {
    Bytes bytes((entries_.size() - first) * entry_bytes);
    std::byte* to = bytes.data();
    for (std::size_t i = first; i < entries_.size(); ++i, to += entry_bytes) {
        store_big_endian(to, entries_[i].timestamp.value);
        store_big_endian(to + 8, entries_[i].relative);
    }
    return bytes;
}

std::expected<void, LogError> TimeIndex::store() {
    if (file_.stored_bytes() == size_bytes()) return {};
    return file_.append(encode(static_cast<std::size_t>(file_.stored_bytes() / entry_bytes)));
}

std::expected<bool, LogError> TimeIndex::load() {
    const auto bytes = file_.load();
    if (!bytes) return std::unexpected(bytes.error());
    ASSERT(entries_.empty());
    bool is_valid = bytes->size() % entry_bytes == 0;
    Entry before{WallTime{-1}, -1};
    for (std::size_t at = 0; is_valid && at < bytes->size(); at += entry_bytes) {
        const Entry entry{WallTime{load_big_endian<std::int64_t>(bytes->data() + at)},
                          load_big_endian<std::int32_t>(bytes->data() + at + 8)};
        is_valid = entry.timestamp > before.timestamp && entry.relative > before.relative;
        entries_.push_back(entry);
        before = entry;
    }
    if (!is_valid) clear();
    return is_valid;
}

std::expected<void, LogError> TimeIndex::truncate_to(Offset end) {
    while (!entries_.empty() && base_ + entries_.back().relative >= end) entries_.pop_back();
    return file_.cut(size_bytes());
}

Offset TimeIndex::lookup(WallTime time) const {
    const auto later = std::ranges::upper_bound(entries_, time, {}, &Entry::timestamp);
    return later == entries_.begin() ? base_ : base_ + std::prev(later)->relative;
}

TimedOffset TimeIndex::last() const {
    if (entries_.empty()) return {.offset = base_};
    return {.offset = base_ + entries_.back().relative, .timestamp = entries_.back().timestamp};
}

}  // namespace brokerscope::core
