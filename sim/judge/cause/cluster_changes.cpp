// The rows of the table of changes that are about controllers and the placement of replicas.

#include "sim/judge/cause/change_table.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

using Owner = Setting::Owner;

void three_controllers(Draft& d) {
    const scenario::Cluster& cluster = d.scenario.cluster;
    if (cluster.controllers.size() != 2 || !d.had_faults()) return;
    const bool is_combined = !cluster.controllers.front().broker.empty();
    if (is_combined && cluster.brokers.size() < 3)
        d.set_key(Owner::broker, "", "cluster.", "brokers", "3", "2");
    d.set_key(Owner::broker, "", "cluster.", "controllers", is_combined ? "{combined: 3}" : "3",
              "2");
}

/// A tenth of the network's bandwidth leaves the rest to other replication.
void throttle(Draft& d) {
    const std::int64_t rate =
        std::max<std::int64_t>(d.scenario.cluster.network.bandwidth / 10'000, 1);
    for (std::size_t i = 0; i < d.scenario.faults.size(); ++i) {
        const auto* move = std::get_if<scenario::Reassign>(&d.scenario.faults[i].action.what);
        if (move != nullptr && !move->replicas.empty() && !move->throttle)
            d.set_key(Owner::application, core::to_string(move->partition),
                      fmt::format("faults.{}.do.reassign.", i), "throttle",
                      fmt::format("{}KB/s", rate), "");
    }
}

void read_from_leader(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (!consumer.get("client.rack").empty()) d.set(consumer, "client.rack", "null");
}

constexpr ChangeRow placement_rows[] = {
    {"three-controllers", three_controllers, {.failure = 9, .slow_write = 9, .slow_read = 7}},
    {"throttle", throttle, {.failure = 7, .slow_write = 9, .slow_read = 7}},
    {"read-from-leader", read_from_leader, {.slow_read = 9}},
};

}  // namespace

std::span<const ChangeRow> cluster_rows() { return placement_rows; }

}  // namespace brokerscope::sim::cause
