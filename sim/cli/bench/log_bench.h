#pragma once
// The log on a real directory, beside the plain system calls for the same bytes, and beside LevelDB
// where it was found at build time. Everything stays in the page cache; nothing is synced.
//
// Both sides of a comparison take turns, a slice each, so that what else the machine does slows
// both.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace brokerscope::sim {

/// Nanoseconds of work of the calling thread.
using WorkClock = std::function<std::int64_t()>;

/// The time that the same bytes took each way.
struct LogBenchResult {
    std::int64_t raw_write_ns = 0;
    std::int64_t follower_ns = 0;  ///< batches of 64 KiB, checksums checked
    std::int64_t leader_ns = 0;    ///< the same batches as a client's: every record validated
    std::int64_t raw_read_ns = 0;
    std::int64_t tail_read_ns = 0;  ///< as a follower that keeps up reads
};
/// `directory` is empty, and is left so.
LogBenchResult bench_log(const std::string& directory, const WorkClock& clock);

/// Writing the same records in batches of 100.
struct WriterBenchResult {
    std::int64_t records = 0;
    std::int64_t log_ns = 0;
    std::optional<std::int64_t> leveldb_ns;  ///< nothing without LevelDB
};
WriterBenchResult bench_writers(const std::string& directory, std::size_t record_bytes,
                                const WorkClock& clock);

}  // namespace brokerscope::sim
