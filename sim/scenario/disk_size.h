#pragma once
// The capacity that a scenario gives the disks of its brokers and controllers.

#include "sim/scenario/scenario.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::sim::scenario {

/// The size of each disk of `node`, in bytes. Nothing if it is unlimited, as a client's always is.
inline std::optional<std::int64_t> disk_size_of(const Cluster& cluster, std::string_view node) {
    std::int64_t size = 0;
    for (const Broker& broker : cluster.brokers)
        if (broker.id == node) size = broker.disk.size;
    for (const Controller& controller : cluster.controllers)
        if (controller.id == node) size = cluster.disk.size;
    return size > 0 ? std::optional(size) : std::nullopt;
}

}  // namespace brokerscope::sim::scenario
