#include "sim/session/inspect/stored_batches.h"

#include "core/log/indexes/offset_index.h"
#include "core/record/batch.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr std::int64_t window_bytes = 8192;
constexpr auto header_bytes = static_cast<std::int64_t>(core::batch_header_size);
/// A log without an index is not read for longer than that.
constexpr std::size_t walked_max = 20'000;

/// The batch whose header this is; nothing is known of its records.
StoredBatch batch_at(const std::byte* header, std::int64_t position) {
    const core::Offset first{core::load_big_endian<std::int64_t>(header)};
    return {.first = first,
            .last = first + core::load_big_endian<std::int32_t>(header + 23),
            .latest = core::WallTime{core::load_big_endian<std::int64_t>(header + 35)},
            .position = position,
            .size = static_cast<std::int64_t>(core::batch_prefix_size) +
                    core::load_big_endian<std::int32_t>(header + 8)};
}

}  // namespace

std::vector<StoredBatch> batches_from(const core::StoredFile& log, std::int64_t position,
                                      std::size_t count) {
    std::vector<StoredBatch> batches;
    core::Bytes window;
    std::int64_t window_at = position;
    while (batches.size() < count && position + header_bytes <= log.size) {
        if (position + header_bytes > window_at + std::ssize(window)) {
            window_at = position;
            window = log.read(position, std::min(window_bytes, log.size - position));
        }
        const std::byte* header = window.data() + (position - window_at);
        const StoredBatch batch = batch_at(header, position);
        if (header[16] != std::byte{2} || batch.size < header_bytes ||
            position + batch.size > log.size)
            break;
        batches.push_back(batch);
        position += batch.size;
    }
    return batches;
}

std::int64_t entries_in(const core::StoredFile& index) {
    return index.size / core::OffsetIndex::entry_bytes;
}

StoredEntry entry_at(const core::StoredFile& index, core::Offset base, std::int64_t at) {
    const core::Bytes entry =
        index.read(at * core::OffsetIndex::entry_bytes, core::OffsetIndex::entry_bytes);
    return {.offset = base + core::load_big_endian<std::int32_t>(entry.data()),
            .position = core::load_big_endian<std::int32_t>(entry.data() + 4)};
}

std::vector<StoredBatch> last_batches(const core::StoredFile& log, const core::StoredFile& index,
                                      core::Offset base, std::size_t count) {
    const std::int64_t entries = entries_in(index);
    for (std::int64_t back = 1;; back *= 4) {
        const std::int64_t from = entries - back;
        std::vector<StoredBatch> found =
            batches_from(log, from < 0 ? 0 : entry_at(index, base, from).position, walked_max);
        if (found.size() < count && from >= 0) continue;
        if (found.size() > count)
            found.erase(found.begin(), found.end() - static_cast<std::ptrdiff_t>(count));
        return found;
    }
}

}  // namespace brokerscope::sim
