#include "core/log/indexes/offset_index.h"

#include "core/base/mutant.h"

#include <algorithm>

namespace brokerscope::core {

void OffsetIndex::append(Offset last_offset, std::int64_t position) {
    const std::int64_t relative = last_offset - base_;
    ASSERT(relative >= 0 && relative <= INT32_MAX && position >= 0 && position <= INT32_MAX);
    ASSERT(entries_.empty() ||
           (relative > entries_.back().relative && position > entries_.back().position));
    entries_.push_back({static_cast<std::int32_t>(relative), static_cast<std::int32_t>(position)});
}

Bytes OffsetIndex::encode(std::size_t first) const {
    Bytes bytes((entries_.size() - first) * entry_bytes);
    std::byte* to = bytes.data();
    for (std::size_t i = first; i < entries_.size(); ++i, to += entry_bytes) {
        store_big_endian(to, entries_[i].relative);
        const bool misplaces = mutated(Mutant::index_entry_misplaced);
        store_big_endian(to + 4, entries_[i].position + (misplaces ? 1 : 0));
    }
    return bytes;
}

std::expected<void, LogError> OffsetIndex::store() {
    if (file_.stored_bytes() == size_bytes()) return {};
    return file_.append(encode(static_cast<std::size_t>(file_.stored_bytes() / entry_bytes)));
}

std::expected<bool, LogError> OffsetIndex::load(std::int64_t log_size) {
    const auto bytes = file_.load();
    if (!bytes) return std::unexpected(bytes.error());
    ASSERT(entries_.empty());
    bool is_valid = bytes->size() % entry_bytes == 0;
    Entry before{-1, -1};
    for (std::size_t at = 0; is_valid && at < bytes->size(); at += entry_bytes) {
        const Entry entry{load_big_endian<std::int32_t>(bytes->data() + at),
                          load_big_endian<std::int32_t>(bytes->data() + at + 4)};
        is_valid = entry.relative > before.relative && entry.position > before.position &&
                   entry.position < log_size;
        entries_.push_back(entry);
        before = entry;
    }
    if (!is_valid) clear();
    return is_valid;
}

std::expected<void, LogError> OffsetIndex::truncate_to(std::int64_t position) {
    while (!entries_.empty() && entries_.back().position >= position) entries_.pop_back();
    return file_.cut(size_bytes());
}

OffsetIndex::Start OffsetIndex::lookup(Offset offset) const {
    const std::int64_t relative = offset - base_;
    auto behind = std::ranges::upper_bound(
        entries_, relative, {}, [](const Entry& entry) { return std::int64_t{entry.relative}; });
    if (mutated(Mutant::index_off_by_one) && behind != entries_.end()) ++behind;
    if (behind == entries_.begin()) return {};
    const Entry& entry = *std::prev(behind);
    return {.position = entry.position, .last_offset = base_ + entry.relative};
}

}  // namespace brokerscope::core
