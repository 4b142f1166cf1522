#include "sim/judge/metrics/metric_values.h"

#include "sim/scenario/metric_names.h"

#include <fmt/format.h>

#include <array>

namespace brokerscope::sim {

std::optional<std::int64_t> find_metric(const MetricValues& values, std::string_view name) {
    const auto at = values.find(scenario::metric_key(name));
    return at == values.end() ? std::nullopt : std::optional(at->second);
}

void put_latency(std::string_view name, const Distribution& waits, MetricValues& values) {
    if (waits.is_empty()) return;
    const std::vector<std::int64_t> found = waits.at(std::array{50, 95, 99, 100});
    values[fmt::format("{}.p50_ns", name)] = found[0];
    values[fmt::format("{}.p95_ns", name)] = found[1];
    values[fmt::format("{}.p99_ns", name)] = found[2];
    values[fmt::format("{}.max_ns", name)] = found[3];
}

}  // namespace brokerscope::sim
