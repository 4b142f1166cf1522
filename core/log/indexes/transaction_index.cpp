#include "core/log/indexes/transaction_index.h"

#include "core/log/segment.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// Version 0 in two bytes, then the four fields.
constexpr std::size_t entry_bytes = 34;

}  // namespace

Bytes encode_txn_index(std::span<const AbortedTxn> entries) {
    Bytes bytes(entries.size() * entry_bytes);
    std::byte* at = bytes.data();
    for (const AbortedTxn& entry : entries) {
        at += sizeof(std::int16_t);
        for (const std::int64_t field : {entry.producer_id.value, entry.first_offset.value,
                                         entry.last_offset.value, entry.last_stable_offset.value}) {
            store_big_endian(at, field);
            at += sizeof field;
        }
    }
    return bytes;
}

std::optional<std::vector<AbortedTxn>> decode_txn_index(BytesView bytes, Offset base) {
    if (bytes.size() % entry_bytes != 0) return std::nullopt;
    std::vector<AbortedTxn> entries;
    for (; !bytes.empty(); bytes = bytes.subspan(entry_bytes)) {
        const auto field = [&](std::size_t index) {
            return load_big_endian<std::int64_t>(bytes.data() + 2 + 8 * index);
        };
        const AbortedTxn entry{ProducerId{field(0)}, Offset{field(1)}, Offset{field(2)},
                               Offset{field(3)}};
        const bool is_in_order = entries.empty() ? entry.last_offset >= base
                                                 : entry.last_offset > entries.back().last_offset;
        if (load_big_endian<std::int16_t>(bytes.data()) != 0 || !is_in_order ||
            entry.first_offset >= entry.last_offset)
            return std::nullopt;
        entries.push_back(entry);
    }
    return entries;
}

TransactionIndex::TransactionIndex(Storage& storage, std::string directory)
    : storage_(storage), directory_(std::move(directory)) {}

std::string TransactionIndex::path_of(Offset segment) const {
    return directory_ + '/' + segment_file_name(segment, txn_index_suffix);
}

std::expected<bool, LogError> TransactionIndex::load(Offset segment) {
    const auto file = from_storage(storage_.open(path_of(segment), OpenMode::existing));
    if (!file) return std::unexpected(file.error());
    const auto bytes = from_storage((*file)->read(0, (*file)->size()));
    if (!bytes) return std::unexpected(bytes.error());
    auto entries = decode_txn_index(*bytes, segment);
    Entries& loaded = files_[segment];
    if (entries) loaded.entries = *std::move(entries);
    loaded.stored = loaded.entries.size();
    // An empty file is what a power loss leaves, so it is removed.
    loaded.is_changed = loaded.entries.empty();
    is_changed_ |= loaded.is_changed;
    return !loaded.entries.empty();
}

void TransactionIndex::add(Offset segment, const AbortedTxn& aborted) {
    Entries& file = files_[segment];
    file.entries.push_back(aborted);
    file.is_changed = is_changed_ = true;
}

void TransactionIndex::truncate_to(Offset offset) {
    for (auto& [segment, file] : files_) {
        if (file.entries.empty() || file.entries.back().last_offset < offset) continue;
        std::erase_if(file.entries,
                      [&](const AbortedTxn& entry) { return entry.last_offset >= offset; });
        file.stored = std::min(file.stored, file.entries.size());
        file.is_changed = is_changed_ = true;
    }
}

void TransactionIndex::adopt(Offset segment, std::vector<AbortedTxn> entries) {
    const std::size_t count = entries.size();
    files_[segment] = {.entries = std::move(entries), .stored = count, .is_synced = true};
}

TransactionIndex::Done TransactionIndex::store() {
    if (!is_changed_) return {};
    for (auto& [segment, file] : files_)
        if (file.is_changed)
            if (auto stored = store(segment, file); !stored) return stored;
    std::erase_if(files_, [](const auto& entry) { return entry.second.entries.empty(); });
    is_changed_ = false;
    return {};
}

TransactionIndex::Done TransactionIndex::store(Offset segment, Entries& file) {
    if (file.entries.empty()) {
        const auto removed = storage_.remove(path_of(segment));
        if (!removed && removed.error() != StorageError::not_found) return from_storage(removed);
        return {};
    }
    const auto opened = from_storage(storage_.open(path_of(segment), OpenMode::create_or_open));
    if (!opened) return std::unexpected(opened.error());
    const auto kept = static_cast<std::int64_t>(file.stored * entry_bytes);
    if ((*opened)->size() != kept)
        if (auto cut = from_storage((*opened)->truncate(kept)); !cut) return cut;
    const Bytes rest = encode_txn_index(std::span(file.entries).subspan(file.stored));
    if (auto written = from_storage((*opened)->write(kept, rest)); !written) return written;
    file.stored = file.entries.size();
    file.is_changed = file.is_synced = false;
    return {};
}

TransactionIndex::Done TransactionIndex::sync(Offset segment) {
    for (auto& [base, file] : files_) {
        if (base > segment) break;
        if (file.is_synced || file.stored == 0) continue;
        const auto opened = from_storage(storage_.open(path_of(base), OpenMode::existing));
        if (!opened) return std::unexpected(opened.error());
        if (auto synced = from_storage((*opened)->sync()); !synced) return synced;
        file.is_synced = true;
    }
    return {};
}

std::vector<AbortedTxn> TransactionIndex::between(Offset from, Offset to) const {
    std::vector<AbortedTxn> found;
    auto file = files_.upper_bound(from);
    if (file != files_.begin()) --file;
    for (; file != files_.end(); ++file) {
        const std::vector<AbortedTxn>& entries = file->second.entries;
        for (auto entry = std::ranges::lower_bound(entries, from, {}, &AbortedTxn::last_offset);
             entry != entries.end(); ++entry) {
            if (entry->first_offset < to) found.push_back(*entry);
            if (entry->last_stable_offset >= to) return found;
        }
    }
    return found;
}

}  // namespace brokerscope::core
