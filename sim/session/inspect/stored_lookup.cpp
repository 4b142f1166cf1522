#include "sim/session/inspect/stored_lookup.h"

#include "core/log/indexes/time_index.h"
#include "sim/session/inspect/stored_batches.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

constexpr std::size_t step_batches = 256;

struct StoredTime {
    core::WallTime time;
    core::Offset offset;
};

std::int32_t times_in(const core::StoredFile& index) {
    return static_cast<std::int32_t>(index.size / core::TimeIndex::entry_bytes);
}

StoredTime time_at(const core::StoredFile& index, core::Offset base, std::int64_t at) {
    const core::Bytes entry =
        index.read(at * core::TimeIndex::entry_bytes, core::TimeIndex::entry_bytes);
    return {core::WallTime{core::load_big_endian<std::int64_t>(entry.data())},
            base + core::load_big_endian<std::int32_t>(entry.data() + 8)};
}

/// The first segment of which something may not be earlier; the last one's index is not complete.
std::size_t segment_by_time(const std::vector<StoredSegment>& segments, const FindStored& find,
                            core::WallTime time) {
    for (std::size_t i = 0; i + 1 < segments.size(); ++i) {
        const core::Offset base = segments[i].base;
        const core::StoredFile times = find(base, ".timeindex");
        const std::int32_t count = times_in(times);
        if (count > 0 && time_at(times, base, count - 1).time >= time) return i;
    }
    return segments.size() - 1;
}

/// From which offset on it is looked for: the last entry that is not later.
core::Offset offset_by_time(const core::StoredFile& index, core::Offset base, core::WallTime time,
                            std::vector<IndexProbe>& probes) {
    const auto numbers = std::views::iota(0, times_in(index));
    const auto later = std::ranges::upper_bound(numbers, time, {}, [&](std::int32_t at) {
        const StoredTime entry = time_at(index, base, at);
        probes.push_back({.entry = at,
                          .offset = entry.offset,
                          .time = entry.time,
                          .is_behind = entry.time > time});
        return entry.time;
    });
    return later == numbers.begin() ? base : time_at(index, base, *later - 1).offset;
}

void walk(LogLookup& lookup, const core::StoredFile& log) {
    const std::int64_t start = lookup.start ? lookup.start->position : 0;
    std::int64_t position = start;
    while (!lookup.found) {
        const std::vector<StoredBatch> batches = batches_from(log, position, step_batches);
        if (batches.empty()) return;
        for (const StoredBatch& batch : batches) {
            if (lookup.time ? batch.latest >= *lookup.time && batch.last >= lookup.offset
                            : batch.last >= lookup.offset) {
                lookup.found = batch;
                return;
            }
            ++lookup.passed_batches;
            lookup.passed_bytes += batch.size;
            position = batch.position + batch.size;
        }
    }
}

}  // namespace

LogLookup look_up(const std::vector<StoredSegment>& segments, const FindStored& find,
                  const Sought& sought) {
    LogLookup lookup;
    lookup.offset = sought.offset;
    lookup.time = sought.time;
    if (sought.time) {
        lookup.segment = segment_by_time(segments, find, *sought.time);
        const core::Offset base = segments[lookup.segment].base;
        lookup.offset =
            offset_by_time(find(base, ".timeindex"), base, *sought.time, lookup.time_probes);
    } else {
        const auto behind =
            std::ranges::upper_bound(segments, sought.offset, {}, &StoredSegment::base);
        if (behind == segments.begin()) return lookup;  // it is gone
        lookup.segment = static_cast<std::size_t>(behind - segments.begin()) - 1;
    }
    const core::Offset base = segments[lookup.segment].base;
    const core::StoredFile index = find(base, ".index");
    const auto numbers = std::views::iota(0, static_cast<std::int32_t>(entries_in(index)));
    const auto behind = std::ranges::upper_bound(numbers, lookup.offset, {}, [&](std::int32_t at) {
        const StoredEntry entry = entry_at(index, base, at);
        lookup.probes.push_back({.entry = at,
                                 .offset = entry.offset,
                                 .time = {},
                                 .is_behind = entry.offset > lookup.offset});
        return entry.offset;
    });
    if (behind != numbers.begin()) lookup.start = entry_at(index, base, *behind - 1);
    walk(lookup, find(base, ".log"));
    return lookup;
}

}  // namespace brokerscope::sim
