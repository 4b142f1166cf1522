#include "sim/search/generate/ordinary_placement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

namespace {
constexpr std::string_view racks[] = {"a", "b", "c"};
}

std::string OrdinaryPlacement::write_brokers(FlowEntries& config) {
    has_racks_ = cast_.brokers > 1 && dice_.chance(5);
    if (!has_racks_) return std::to_string(cast_.brokers);
    config.add("replica.selector.class: RackAwareReplicaSelector");
    std::vector<std::string> brokers;
    for (std::int64_t id = 1; id <= cast_.brokers; ++id)
        brokers.push_back(fmt::format("{{id: {}, rack: {}}}", id, racks[(id - 1) % 3]));
    return fmt::format("[{}]", fmt::join(brokers, ", "));
}

void OrdinaryPlacement::add_to_consumer(FlowEntries& config) {
    if (has_racks_) config.add("client.rack: " + dice_.pick(racks));
}

std::string OrdinaryPlacement::write_faults(std::string faults) {
    const Cast::Flow& flow = cast_.flows.front();
    const Cast::Topic& topic = cast_.topics[flow.topic];
    if (cast_.brokers == 1 || !dice_.chance(topic.replicas < cast_.brokers ? 25 : 5)) return faults;
    if (faults.empty()) faults = "faults:\n";
    const std::string partition = fmt::format("{}/{}", topic.name, flow.partition);
    const std::int64_t time = dice_.between(flow.start, flow.end);
    faults += write_move(time, partition, topic);
    const std::int64_t gap_max = dice_.chance(50) ? 10 : 3'000;
    const std::int64_t later = time + dice_.between(0, gap_max);
    switch (dice_.between(0, 5)) {
        case 0: return faults + write_move(later, partition, topic);
        case 1:
            return faults + fmt::format(
                                "  - {{when: {{reassignment.started: {{}}}}, do: {{reassign: "
                                "{{partition: {}, cancel: true}}}}}}\n",
                                partition);
        case 2: {
            static constexpr std::string_view ways[] = {"crash", "power-loss", "shutdown",
                                                        "isolate"};
            const std::string way = dice_.pick(ways);
            return faults + fmt::format("  - {{at: {}ms, do: {{{}: \"leader({})\"}}, for: {}ms}}\n",
                                        later, way, partition, dice_.between(500, 15'000));
        }
        default: return faults;
    }
}

/// Usually to as many brokers as before.
std::string OrdinaryPlacement::write_move(std::int64_t time, const std::string& partition,
                                          const Cast::Topic& topic) {
    std::vector<std::int64_t> ids(static_cast<std::size_t>(cast_.brokers));
    std::iota(ids.begin(), ids.end(), 1);
    for (std::int64_t i = cast_.brokers - 1; i > 0; --i)
        std::iter_swap(ids.begin() + i, ids.begin() + dice_.between(0, i));
    const std::int64_t change = dice_.chance(70) ? 0 : dice_.between(-1, 1);
    ids.resize(static_cast<std::size_t>(
        std::clamp<std::int64_t>(topic.replicas + change, 1, cast_.brokers)));
    static constexpr std::string_view throttles[] = {"", ", throttle: 20KB/s", ", throttle: 1MB/s"};
    return fmt::format("  - {{at: {}ms, do: {{reassign: {{partition: {}, replicas: [{}]{}}}}}}}\n",
                       time, partition, fmt::join(ids, ", "), dice_.pick(throttles));
}

}  // namespace brokerscope::sim
