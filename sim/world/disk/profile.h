#pragma once
// What a machine's storage is like: five named profiles, each part of which a scenario may change
// or switch off. docs/design/storage.md says where the figures are from.
//
//            latency  seek  rotation  throughput  read-ahead  write-behind
//   hdd      0        8 ms  8.33 ms   150 MB/s    128 KiB     on
//   ssd      100 us   0     0         500 MB/s    128 KiB     on
//   nvme     20 us    0     0         3 GB/s      128 KiB     on
//   memory   0        0     0         10 GB/s     0           off
//   none     every operation is free

#include "core/base/time.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::sim {

/// 0 switches a part off.
struct DiskProfile {
    core::Duration latency;       ///< of every request
    core::Duration seek;          ///< of a request that does not continue the one before
    core::Duration rotation;      ///< one turn; such a request also waits for half of it
    std::int64_t throughput = 0;  ///< bytes a second; 0: infinitely many
    std::int64_t piece = 0;       ///< bytes of a file that lie together; 0: all of them

    std::int64_t page_cache = 1 << 30;  ///< bytes of content that stay in memory
    std::int64_t read_ahead = 0;        ///< the largest window (Linux: read_ahead_kb)

    core::Duration writeback;  ///< age at which dirty content is written; 0: only a sync writes
    std::int64_t dirty_background = 10;  ///< percent of the page cache above which it is written
    std::int64_t dirty_limit = 20;       ///< percent of the page cache above which writers wait

    core::Duration call;               ///< every operation, before anything else
    std::int64_t copy_throughput = 0;  ///< bytes a second between process and page cache; 0: free

    /// Content that becomes durable takes all names along, as in ext4. POSIX does not promise it.
    bool content_commits_names = true;
};

/// The profile called `name`, or nothing if there is none.
std::optional<DiskProfile> disk_profile(std::string_view name);

}  // namespace brokerscope::sim
