#pragma once
// Pairs of scenarios, of which the second is ten times as large.

#include <array>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// One topic with three replicas, a keyed record every 5 ms, and one group.
struct GrowthSize {
    int brokers = 3;
    int partitions = 100;
    int records = 100;
    int members = 1;  ///< several use the protocol of KIP-848
};

struct GrowthCase {
    std::string_view name;
    GrowthSize small, large;
};

inline constexpr auto growth_cases = std::to_array<GrowthCase>({
    {"partitions", {.partitions = 1000}, {.partitions = 10'000}},
    {"partitions and records", {}, {.partitions = 1000, .records = 1000}},
    {"brokers and partitions", {.brokers = 10}, {.brokers = 100, .partitions = 1000}},
    {"KIP-848 members", {.partitions = 50, .members = 50}, {.partitions = 500, .members = 500}},
});

std::string growth_scenario(const GrowthSize& size);

}  // namespace brokerscope::sim
