#include "sim/cli/bench/growth.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

std::string growth_scenario(const GrowthSize& size) {
    constexpr int instances_max = 100;
    std::string text = fmt::format(R"(
scenario: bench-growth
title: Growth
cluster: {{brokers: {0}, topics: {{t: {{partitions: {1}, replication.factor: 3}}}}}}
expect: {{acked: {2}}}
clients:
  shop: {{send: {{topic: t, count: {2}, key: "k{{n}}", every: 5ms}}}})",
                                   size.brokers, size.partitions, size.records);
    for (int first = 0; first < size.members; first += instances_max)
        text += fmt::format(R"(
  from{}:
    instances: {}
    consumer: {{group.id: g, auto.offset.reset: earliest, group.protocol: {}}}
    subscribe: [t])",
                            first, std::min(size.members - first, instances_max),
                            size.members > 1 ? "consumer" : "classic");
    return text;
}

}  // namespace brokerscope::sim
