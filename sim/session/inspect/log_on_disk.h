#pragma once
// A partition's log as it lies on a simulated disk, and what the disk's device is at.

#include "sim/judge/view/disk_view.h"
#include "sim/session/inspect/stored_lookup.h"
#include "sim/world/disk/disk.h"

#include <optional>
#include <span>
#include <string>

namespace brokerscope::sim {

/// Requests that a disk's device got in one input: where the last of them ends.
struct SeenRequest {
    std::uint64_t file = 0;
    std::int64_t position = -1;  ///< -1: the file's end
    std::int64_t count = 0;
    bool writes = false;
    bool seeks = false;
    core::Instant begun;
    core::Instant done;
};

/// Segments, close-up, look-up and requests; no time and no figures. `directory`: that of the log
/// (`orders-0`); empty: it has none here, and only the device is looked at.
DiskView look_at(const Disk& disk, const std::string& directory,
                 const std::optional<Sought>& sought, std::span<const SeenRequest> requests = {});

}  // namespace brokerscope::sim
