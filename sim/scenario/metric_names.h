#pragma once
// The figures that `expect: metrics:` may name (docs/reference/trace.md says what each is).

#include "core/base/types.h"
#include "sim/scenario/values.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// Names without a part that a scenario makes up.
std::vector<std::string_view> metric_names();

/// Why `name` is no metric; nothing if it is one. `unavailable.orders/0` takes a partition.
std::optional<std::string> find_metric_fault(std::string_view name);

enum class MetricUnit : std::uint8_t { count, time, bytes };
/// What `name` is measured in. Pre: it is a metric.
MetricUnit metric_unit(std::string_view name);
/// Its key in a report, which ends in the unit: `produce.latency.p99_ns`.
std::string metric_key(std::string_view name);

/// Why `name` cannot be compared so; nothing if it can.
std::optional<std::string> find_metric_fault(std::string_view name, const Comparison& must);

/// The partition in `unavailable.orders/0`.
std::optional<core::TopicPartition> metric_partition(std::string_view name);

}  // namespace brokerscope::sim::scenario
