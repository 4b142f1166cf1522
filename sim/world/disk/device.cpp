#include "sim/world/disk/device.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

constexpr std::int64_t page_bytes = PageCache::page_bytes;

PageRange pages_of(std::int64_t position, std::int64_t count) {
    return {position / page_bytes, (position + count + page_bytes - 1) / page_bytes};
}

}  // namespace

DeviceCounters Device::counters() const {
    DeviceCounters all = counters_;
    all.requests = queue_.counters();
    all.requests.writes += counters_.requests.writes;
    all.requests.written_bytes += counters_.requests.written_bytes;
    return all;
}

core::Duration Device::copy_time(std::int64_t count) const {
    return profile().call + transfer_time(count, profile().copy_throughput);
}

core::Duration Device::write(std::uint64_t file, std::int64_t position, std::int64_t count) {
    const core::Duration held = std::exchange(held_, {});
    if (count > 0) {
        const PageRange pages = pages_of(position, count);
        cache_.put(file, pages.first, pages.end);
        std::int64_t& size = files_[file].size;
        size = std::max(size, position + count);
    }
    counters_.write_wait += held;
    wait_ = {DeviceWait::Of::write, held};
    return held + copy_time(count);
}

core::Instant Device::fetch(core::Instant now, std::uint64_t number, PageRange pages) {
    cache_.put(number, pages.first, pages.end);
    // Where nothing is read ahead, Linux asks for one page after the other, however long the read
    // (page_cache_sync_ra). A device without latency takes as long either way.
    const bool at_once = profile().read_ahead > 0 || profile().latency.ns == 0;
    return queue_.read(now,
                       {.file = number,
                        .position = pages.first * page_bytes,
                        .count = (pages.end - pages.first) * page_bytes},
                       at_once ? RequestQueue::request_bytes_max : page_bytes);
}

core::Duration Device::read(core::Instant now, std::uint64_t number, std::int64_t position,
                            std::int64_t count) {
    const core::Duration copied = copy_time(count);
    if (count == 0) return copied;
    File& file = files_[number];
    file.size = std::max(file.size, position + count);
    const std::int64_t pages_max =
        std::min(profile().read_ahead, profile().page_cache) / page_bytes;
    const std::int64_t file_end = pages_of(0, file.size).end;
    const PageRange asked = pages_of(position, count);
    core::Instant ready = now;

    const std::int64_t missing = cache_.find_missing(number, asked.first, asked.end);
    if (missing > asked.first) ready = std::max(ready, file.ahead.ready(missing - 1));
    if (missing < asked.end) {
        const PageRange wanted{missing, asked.end};
        PageRange fetched = file.ahead.on_miss(wanted, pages_max);
        const bool is_window = fetched != wanted;
        fetched.end = std::max(wanted.end, std::min(fetched.end, file_end));
        ready = fetch(now, number, fetched);
        if (is_window) file.ahead.set_ready(ready);
    }
    counters_.pages_hit += missing - asked.first;
    counters_.pages_missed += asked.end - missing;

    if (auto next = file.ahead.on_read(asked, pages_max)) {
        // The reader may have come to where everything is in memory anyway.
        next->end = std::min(next->end, file_end);
        if (next->first < next->end)
            next->first = cache_.find_missing(number, next->first, next->end);
        if (next->first < next->end) file.ahead.set_ready(fetch(now, number, *next));
    }
    wait_ = {DeviceWait::Of::read, ready - now};
    return copied + wait_.length;
}

core::Duration Device::sync(core::Instant now, std::int64_t dirty_bytes) {
    const Sync prepared = std::exchange(sync_, {});
    const core::Instant begun = now + profile().call;
    core::Instant done = std::max(begun, prepared.written);
    for (const Request& request : prepared.dirty)
        done = std::max(done, queue_.write(begun, request));
    if (prepared.dirty.empty() && dirty_bytes > 0) {
        queue_.leave();
        done = std::max(done, queue_.write(begun, {.count = dirty_bytes}));
    }
    // The file system's journal lies elsewhere.
    if (dirty_bytes > 0) queue_.leave();
    ++counters_.syncs;
    counters_.sync_time += done - now;
    wait_ = {DeviceWait::Of::sync, done - begun};
    return done - now;
}

void Device::recount(DeviceWait::Of of, core::Duration longer) {
    if (of == DeviceWait::Of::write) counters_.write_wait += longer;
    if (of == DeviceWait::Of::sync) counters_.sync_time += longer;
}

SpeedChange Device::set_slowdown(core::Instant now, std::int64_t factor) {
    const SpeedChange change = queue_.set_slowdown(now, factor);
    for (auto& [number, file] : files_) {
        change.move(file.written);
        file.ahead.change_speed(change);
    }
    return change;
}

void Device::prepare_sync(std::uint64_t file, std::vector<Request> dirty) {
    const auto known = files_.find(file);
    sync_.written = known == files_.end() ? core::Instant{INT64_MIN} : known->second.written;
    sync_.dirty = std::move(dirty);
}

void Device::hold_writer(core::Instant now, std::int64_t dirty, std::int64_t limit) {
    const std::int64_t unwritten = queue_.unwritten(now);
    const std::int64_t excess = std::min(dirty + unwritten - limit, unwritten);
    held_ = excess > 0 ? queue_.when_written(excess) - now : core::Duration{};
}

void Device::write_behind(core::Instant now, std::uint64_t file,
                          const std::vector<Request>& dirty) {
    core::Instant& written = files_[file].written;
    for (const Request& request : dirty) written = queue_.write(now, request);
}

void Device::forget(std::uint64_t file) {
    cache_.forget(file);
    files_.erase(file);
}

void Device::forget_all() {
    cache_.clear();
    files_.clear();
}

void Device::power_loss() {
    cache_.clear();
    queue_.power_loss();
    for (auto& [number, file] : files_) file = File{.size = file.size};
    sync_ = {};
    held_ = {};
}

}  // namespace brokerscope::sim
