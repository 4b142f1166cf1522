#include "core/record/filtered_batch.h"

#include "core/base/varint.h"
#include "core/record/compression.h"
#include "core/record/seal.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

constexpr std::uint16_t codec_mask = 0x07;
constexpr std::uint16_t horizon_flag = 0x40;

/// Appends one encoded record that counts its time from `to` instead of `from`.
void append_record(Bytes& out, BytesView record, WallTime from, WallTime to) {
    const auto length = load_varint(record);
    const BytesView body = record.subspan(length.size);
    const auto delta = load_varlong(body.subspan(1));
    const BytesView rest = body.subspan(1 + delta.size);
    const std::int64_t moved = delta.value + from.value - to.value;
    append_varint(out, static_cast<std::int32_t>(1 + varlong_size(moved) + rest.size()));
    out.push_back(body.front());
    append_varlong(out, moved);
    out.insert(out.end(), rest.begin(), rest.end());
}

std::expected<FilteredBatch, BatchError> filter(const BatchView& batch,
                                                const std::function<bool(const RecordView&)>& keeps,
                                                WallTime tombstone_horizon, bool is_spent_marker) {
    Bytes scratch;
    auto reader = RecordReader::open(batch, scratch);
    if (!reader) return std::unexpected(reader.error());
    std::vector<bool> kept;
    bool has_tombstone = false;
    WallTime latest{-1};
    RecordView record;
    while (true) {
        const auto found = reader->next(record);
        if (!found) return std::unexpected(found.error());
        if (!*found) break;
        kept.push_back(keeps(record));
        if (!kept.back()) continue;
        has_tombstone |= !record.value;
        latest = std::max(latest, record.timestamp);
    }
    FilteredBatch result{.records = static_cast<std::int32_t>(std::ranges::count(kept, true))};
    const bool sets_horizon =
        (batch.is_control() ? is_spent_marker : has_tombstone) && !batch.has_delete_horizon();
    if (result.records == std::ssize(kept) && !sets_horizon) {
        result.bytes.assign(batch.bytes().begin(), batch.bytes().end());
        return result;
    }
    result.is_changed = true;
    const bool is_empty = result.records == 0;
    const WallTime origin = sets_horizon ? tombstone_horizon : batch.base_timestamp();
    Bytes records;
    BytesView rest = reader->records();
    for (const bool is_kept : kept) {
        const auto length = load_varint(rest);
        const std::size_t size = length.size + static_cast<std::size_t>(length.value);
        if (is_kept) append_record(records, rest.first(size), batch.base_timestamp(), origin);
        rest = rest.subspan(size);
    }
    result.bytes.assign(batch.bytes().begin(), batch.bytes().begin() + batch_header_size);
    if (batch.codec() == Codec::none)
        result.bytes.insert(result.bytes.end(), records.begin(), records.end());
    else if (!is_empty)
        compress(Compression::by_default(batch.codec()), records, result.bytes);
    unsigned attributes = batch.attributes();
    if (is_empty) attributes &= ~unsigned{codec_mask | horizon_flag};
    if (sets_horizon) attributes |= horizon_flag;
    std::byte* const at = result.bytes.data();
    store_big_endian(at + 21, static_cast<std::uint16_t>(attributes));
    store_big_endian(at + 27, is_empty ? std::int64_t{-1} : origin.value);
    // A header without records keeps its time: by it a log knows how old it is.
    if (!is_empty) store_big_endian(at + 35, latest.value);
    store_big_endian(at + 57, result.records);
    seal(result.bytes);
    return result;
}

}  // namespace

std::expected<FilteredBatch, BatchError> filter_batch(
    const BatchView& batch, const std::function<bool(const RecordView&)>& keeps,
    WallTime tombstone_horizon) {
    return filter(batch, keeps, tombstone_horizon, false);
}

std::expected<FilteredBatch, BatchError> date_marker(const BatchView& batch, WallTime horizon) {
    return filter(batch, [](const RecordView&) { return true; }, horizon, true);
}

}  // namespace brokerscope::core
