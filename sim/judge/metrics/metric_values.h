#pragma once
// Figures of a run by name, as reports and JSON have them: the unit ends the name (`_ns`, `_bytes`,
// `_per_s`). In a scenario the same figure stands without it.

#include "sim/judge/metrics/distribution.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim {

using MetricValues = std::map<std::string, std::int64_t>;

/// The figure that a scenario calls `name`; nothing if the run has none.
std::optional<std::int64_t> find_metric(const MetricValues& values, std::string_view name);

/// Puts `NAME.p50_ns` and its like; nothing where nobody waited.
void put_latency(std::string_view name, const Distribution& waits, MetricValues& values);

}  // namespace brokerscope::sim
