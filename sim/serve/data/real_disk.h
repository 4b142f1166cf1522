#pragma once
// A simulated disk's files as real files. They are written through, so after SIGKILL they are what
// a crashed broker leaves. They are not synced: the operating system outlives the server.

#include "sim/world/disk/backing.h"

#include <filesystem>
#include <functional>

namespace brokerscope::sim {

/// `node` is the folder of the disk's machine, and `mount` the disk's directory on it, or empty.
/// `halt` gets the message of any error, and ends the process.
std::shared_ptr<DiskBacking> make_real_disk(const std::filesystem::path& node, std::string mount,
                                            std::function<void(const std::string&)> halt);

}  // namespace brokerscope::sim
