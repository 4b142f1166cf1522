#pragma once
// The disk of a machine as a scenario has it: a named profile, and what is different from it. What
// the profiles are, the world knows (docs/design/storage.md).

#include <cstdint>
#include <map>

namespace brokerscope::sim::scenario {

struct Disk {
    enum class Profile : std::uint8_t { hdd, ssd, nvme, memory, none };
    /// What the sync of a file does for names: it makes all durable (ext4), or none (posix).
    enum class FileSystem : std::uint8_t { ext4, posix };
    enum class Part : std::uint8_t {
        latency,           // nanoseconds, as are all times
        seek,              //
        rotation,          //
        throughput,        // bytes a second
        piece,             // bytes
        page_cache,        // bytes
        read_ahead,        //
        writeback,         //
        dirty_background,  // percent of the page cache
        dirty_limit,       //
    };

    Profile profile = Profile::ssd;
    std::map<Part, std::int64_t> changed;  ///< 0: the part is off
    FileSystem file_system = FileSystem::ext4;
    std::int64_t size = 0;  ///< capacity in bytes; 0: unlimited
    friend bool operator==(const Disk&, const Disk&) = default;
};

}  // namespace brokerscope::sim::scenario
