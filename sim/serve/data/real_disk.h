#pragma once
// A simulated disk's files as real files. They are written through, so after SIGKILL they are what
// a crashed broker leaves.

#include "sim/world/disk/backing.h"

#include <filesystem>
#include <functional>

namespace brokerscope::sim {

/// A cluster syncs thousands of small files while it starts and stops, which takes seconds and
/// protects no record. So the real files are synced only from the moment at which a running broker
/// syncs records, as with `flush.messages`. The whole folder is synced then.
struct RealSyncs {
    std::filesystem::path folder;
    bool has_started = false;
    bool is_closing = false;
};

/// `node` is the folder of the disk's machine, and `mount` the disk's directory on it, or empty.
/// `halt` gets the message of any error, and ends the process. `syncs` outlives the result.
std::shared_ptr<DiskBacking> make_real_disk(const std::filesystem::path& node, std::string mount,
                                            RealSyncs& syncs,
                                            std::function<void(const std::string&)> halt);

}  // namespace brokerscope::sim
