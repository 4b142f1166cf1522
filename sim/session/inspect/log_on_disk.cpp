#include "sim/session/inspect/log_on_disk.h"

#include "core/log/segment.h"
#include "sim/session/inspect/stored_batches.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <vector>

namespace brokerscope::sim {

namespace {

constexpr std::size_t batches_shown = 32;
constexpr std::size_t entries_shown = 32;
/// Of those, so many may lie before what is found.
constexpr std::int64_t batches_before = 12;

/// Files of one log, and the disk that they lie on.
struct LogFiles {
    const Disk& disk;
    std::string directory;

    InodePointer find(core::Offset base, std::string_view suffix) const {
        return disk.find(directory + '/' + core::segment_file_name(base, suffix));
    }
    core::StoredFile stored(core::Offset base, std::string_view suffix) const {
        const InodePointer inode = find(base, suffix);
        if (inode == nullptr) return {};
        return {.name = core::segment_file_name(base, suffix),
                .size = inode->content.size(),
                .read = [inode](std::int64_t position, std::int64_t count) {
                    return inode->content.read(position, count);
                }};
    }
};

std::vector<StoredSegment> segments_of(const LogFiles& files) {
    std::vector<StoredSegment> segments;
    const PageCache& cache = files.disk.device().cache();
    for (const std::string& name : files.disk.list(files.directory)) {
        const auto base = core::offset_in_file_name(name, ".log");
        if (!base) continue;
        const InodePointer log = files.find(*base, ".log");
        const InodePointer index = files.find(*base, ".index");
        segments.push_back(
            {.base = *base,
             .size = log->content.size(),
             .synced = log->content.synced_below(),
             .in_memory = cache.count(log->number) * PageCache::page_bytes,
             .entries = index ? index->content.size() / core::OffsetIndex::entry_bytes : 0});
    }
    return segments;
}

/// The batches round what was found: from the one at which reading began, if it is near.
std::vector<StoredBatch> batches_around(const core::StoredFile& log, const LogLookup& lookup) {
    std::int64_t position = lookup.start ? lookup.start->position : 0;
    std::vector<StoredBatch> batches = batches_from(
        log, position,
        static_cast<std::size_t>(std::min<std::int64_t>(lookup.passed_batches, 100'000)) +
            batches_shown / 2);
    const std::int64_t skipped = lookup.passed_batches - batches_before;
    if (skipped > 0 && skipped < std::ssize(batches))
        batches.erase(batches.begin(), batches.begin() + skipped);
    if (batches.size() > batches_shown) batches.resize(batches_shown);
    return batches;
}

SegmentCloseUp close_up_of(const LogFiles& files, const std::vector<StoredSegment>& segments,
                           const std::optional<LogLookup>& lookup) {
    SegmentCloseUp shown;
    const bool is_found = lookup && lookup->found;
    shown.segment = is_found ? lookup->segment : segments.size() - 1;
    const core::Offset base = segments[shown.segment].base;
    const core::StoredFile index = files.stored(base, ".index");
    const core::StoredFile stored = files.stored(base, ".log");
    shown.batches = is_found ? batches_around(stored, *lookup)
                             : last_batches(stored, index, base, batches_shown);
    if (shown.batches.empty()) return shown;
    const InodePointer log = files.find(base, ".log");
    for (StoredBatch& batch : shown.batches)
        batch.in_memory = files.disk.device().cache().holds(
            log->number, batch.position / PageCache::page_bytes,
            (batch.position + batch.size - 1) / PageCache::page_bytes + 1);
    const auto numbers = std::views::iota(0, static_cast<std::int32_t>(entries_in(index)));
    const auto first = std::ranges::lower_bound(
        numbers, shown.batches.front().position, {},
        [&](std::int32_t at) { return entry_at(index, base, at).position; });
    for (auto at = first; at != numbers.end() && shown.entries.size() < entries_shown; ++at) {
        const StoredEntry entry = entry_at(index, base, *at);
        if (entry.position > shown.batches.back().position) break;
        shown.entries.push_back(entry);
    }
    return shown;
}

std::vector<DeviceRequest> requests_of(const LogFiles& files,
                                       const std::vector<StoredSegment>& segments,
                                       std::span<const SeenRequest> seen) {
    std::map<std::uint64_t, InodePointer> inodes;
    for (const SeenRequest& one : seen) inodes[one.file];
    for (const std::string& path : files.disk.paths()) {
        const InodePointer inode = files.disk.find(path);
        const auto wanted = inodes.find(inode->number);
        if (wanted != inodes.end()) wanted->second = inode;
    }
    std::vector<DeviceRequest> requests;
    for (const SeenRequest& one : seen) {
        const InodePointer& inode = inodes[one.file];
        DeviceRequest request{.file = inode ? inode->path : std::string(),
                              .segment = -1,
                              .position = one.position,
                              .count = one.count,
                              .writes = one.writes,
                              .seeks = one.seeks,
                              .begun = one.begun,
                              .done = one.done};
        if (inode && one.position < 0) request.position = inode->content.size();
        if (request.file.starts_with(files.directory + '/')) {
            const auto base = core::offset_in_file_name(
                std::string_view(request.file).substr(files.directory.size() + 1), ".log");
            const auto found =
                std::ranges::find(segments, base.value_or(core::Offset{-1}), &StoredSegment::base);
            if (found != segments.end()) request.segment = found - segments.begin();
        }
        requests.push_back(std::move(request));
    }
    return requests;
}

}  // namespace

DiskView look_at(const Disk& disk, const std::string& directory,
                 const std::optional<Sought>& sought, std::span<const SeenRequest> requests) {
    DiskView view;
    view.is_stalled = disk.is_stalled();
    const DiskProfile& profile = disk.device().profile();
    view.has_arm = profile.seek + profile.rotation > core::Duration{};
    const LogFiles files{disk, directory};
    if (!directory.empty()) view.segments = segments_of(files);
    if (!view.segments.empty()) {
        if (sought)
            view.lookup = look_up(
                view.segments,
                [&](core::Offset base, std::string_view suffix) {
                    return files.stored(base, suffix);
                },
                *sought);
        view.close_up = close_up_of(files, view.segments, view.lookup);
    }
    view.requests = requests_of(files, view.segments, requests);
    return view;
}

}  // namespace brokerscope::sim
