#pragma once
// What an operation costs in virtual time: a page cache that answers at memory speed, reads ahead
// and takes writes in, and behind it the device's queue of requests.
//
//   process ──write──▶ page cache ──sync, write-behind──▶ queue ──▶ device
//           ◀──read───            ◀──miss, read-ahead────
//
// It knows files by number and holds none of their bytes. All arithmetic is on integers.

#include "core/base/time.h"
#include "sim/world/disk/page_cache.h"
#include "sim/world/disk/profile.h"
#include "sim/world/disk/read_ahead.h"
#include "sim/world/disk/request_queue.h"

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace brokerscope::sim {

/// What a machine's storage has done so far. For metrics.
struct DeviceCounters {
    RequestQueue::Counters requests;
    std::int64_t pages_hit = 0;  ///< found in the page cache by reads
    std::int64_t pages_missed = 0;
    std::int64_t syncs = 0;
    core::Duration sync_time;   ///< that processes waited for them
    core::Duration write_wait;  ///< that writers waited because too much was dirty
};

/// The last part of an operation's cost, in which the process waits for the device.
struct DeviceWait {
    enum class Of : std::uint8_t { read, write, sync };
    Of of = Of::read;
    core::Duration length;
};

class Device {
public:
    static constexpr std::int64_t extent_bytes = PageCache::extent_bytes;

    explicit Device(const DiskProfile& profile) : cache_(profile.page_cache), queue_(profile) {}

    const DiskProfile& profile() const { return queue_.profile(); }
    DeviceCounters counters() const;
    std::int64_t pages_missed() const { return counters_.pages_missed; }
    const RequestQueue& queue() const { return queue_; }
    const PageCache& cache() const { return cache_; }

    /// Bytes [position, position + count) of `file` go from the process to the page cache.
    core::Duration write(std::uint64_t file, std::int64_t position, std::int64_t count);
    /// They come from the page cache, or from the device where they are not in it.
    core::Duration read(core::Instant now, std::uint64_t file, std::int64_t position,
                        std::int64_t count);
    /// `dirty_bytes` go to the device, and the device says that it has them. Free of device time if
    /// there are none.
    core::Duration sync(core::Instant now, std::int64_t dirty_bytes);
    /// An operation on names.
    core::Duration call() const { return profile().call; }
    /// That of the latest `write`, `read` or `sync`.
    DeviceWait take_wait() { return std::exchange(wait_, {}); }
    /// Corrects the counters when a wait turns out `longer` than it was counted.
    void recount(DeviceWait::Of of, core::Duration longer);

    // --- What the disk tells of its files before a process is charged.
    /// The next `sync` is for this file: its dirty bytes lie there, one request each.
    void prepare_sync(std::uint64_t file, std::vector<Request> dirty);
    /// The next `write` comes when `dirty` bytes of memory wait for the device, and those in its
    /// queue. Above `limit` the writer waits until enough is written.
    void hold_writer(core::Instant now, std::int64_t dirty, std::int64_t limit);
    /// Write-behind: no process waits, but whoever comes next does.
    void write_behind(core::Instant now, std::uint64_t file, const std::vector<Request>& dirty);
    /// A fault has made so many bytes durable, past the queue and in no time.
    void count_write(std::int64_t bytes) {
        ++counters_.requests.writes;
        counters_.requests.written_bytes += bytes;
    }
    std::int64_t unwritten(core::Instant now) { return queue_.unwritten(now); }
    /// There is no more of `file` than that.
    void resize(std::uint64_t file, std::int64_t size) { files_[file].size = size; }
    /// Forgets what is cached of `file`.
    void forget(std::uint64_t file);
    void forget_all();

    /// The device takes `factor` times as long from `now` on. Processes that are waiting for it
    /// must apply the result to their waits. Pre: factor >= 1.
    SpeedChange set_slowdown(core::Instant now, std::int64_t factor);
    /// The machine lost its memory.
    void power_loss();

private:
    struct File {
        std::int64_t size = 0;  ///< nothing behind it is read ahead
        ReadAhead ahead;
        core::Instant written{INT64_MIN};  ///< when what write-behind took of it is on the device
    };
    struct Sync {
        std::vector<Request> dirty;
        core::Instant written{INT64_MIN};
    };

    core::Duration copy_time(std::int64_t count) const;
    /// From the device. Returns when they are in memory.
    core::Instant fetch(core::Instant now, std::uint64_t number, PageRange pages);

    PageCache cache_;
    RequestQueue queue_;
    std::map<std::uint64_t, File> files_;
    Sync sync_;
    core::Duration held_;
    DeviceWait wait_;
    DeviceCounters counters_;
};

}  // namespace brokerscope::sim
