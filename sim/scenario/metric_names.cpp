#include "sim/scenario/metric_names.h"

#include "core/base/assert.h"
#include "sim/scenario/diagnostics.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace brokerscope::sim::scenario {
namespace {

struct Metric {
    std::string_view name;
    MetricUnit unit = MetricUnit::count;
    std::string_view suffix = {};  ///< of its key in a report
};
constexpr MetricUnit time = MetricUnit::time;
constexpr MetricUnit bytes = MetricUnit::bytes;
constexpr Metric modelled[] = {{"produce.latency.p50", time, "_ns"},
                               {"produce.latency.p95", time, "_ns"},
                               {"produce.latency.p99", time, "_ns"},
                               {"produce.latency.max", time, "_ns"},
                               {"append.latency.p50", time, "_ns"},
                               {"append.latency.p95", time, "_ns"},
                               {"append.latency.p99", time, "_ns"},
                               {"append.latency.max", time, "_ns"},
                               {"consume.latency.p50", time, "_ns"},
                               {"consume.latency.p95", time, "_ns"},
                               {"consume.latency.p99", time, "_ns"},
                               {"consume.latency.max", time, "_ns"},
                               {"call.latency.p50", time, "_ns"},
                               {"call.latency.p95", time, "_ns"},
                               {"call.latency.p99", time, "_ns"},
                               {"call.latency.max", time, "_ns"},
                               {"produce.throughput", MetricUnit::count, "_per_s"},
                               {"produce.throughput.bytes", bytes, "_per_s"},
                               {"consume.throughput", MetricUnit::count, "_per_s"},
                               {"consume.throughput.bytes", bytes, "_per_s"},
                               {"batch.records.p50"},
                               {"batch.size.p50", bytes, "_bytes"},
                               {"requests.fetch"},
                               {"requests.produce"},
                               {"throttle.time", time, "_ns"},
                               {"copies"},
                               {"cpu.time", time, "_ns"},
                               {"device.reads"},
                               {"device.reads.bytes", bytes},
                               {"device.writes"},
                               {"device.writes.bytes", bytes},
                               {"disk.seeks"},
                               {"disk.syncs"},
                               {"disk.sync.time", time, "_ns"},
                               {"disk.write.wait", time, "_ns"},
                               {"page.cache.hits"},
                               {"page.cache.misses"}};
constexpr std::string_view unavailable = "unavailable.";
constexpr std::string_view stopped = "stopped.";

/// Those that take a partition are times.
Metric metric(std::string_view name) {
    const auto* known = std::ranges::find(modelled, name, &Metric::name);
    return known != std::end(modelled) ? *known : Metric{name, time, "_ns"};
}

}  // namespace

std::vector<std::string_view> metric_names() {
    std::vector<std::string_view> names;
    for (const Metric& metric : modelled) names.push_back(metric.name);
    return names;
}

std::optional<std::string> find_metric_fault(std::string_view name) {
    if (std::ranges::find(modelled, name, &Metric::name) != std::end(modelled)) return std::nullopt;
    if (name.starts_with(stopped)) return fmt::format("{} is not modeled yet; remove it", name);
    if (name.starts_with(unavailable)) {
        const std::string_view partition = name.substr(unavailable.size());
        if (parse_partition(partition)) return std::nullopt;
        return fmt::format("\"unavailable.\" must be followed by {}", describe(Form::partition));
    }
    std::vector<std::string_view> known = metric_names();
    known.push_back("unavailable.orders/0");
    return fmt::format("unknown metric \"{}\"{}", name, did_you_mean(name, known));
}

MetricUnit metric_unit(std::string_view name) { return metric(name).unit; }

std::string metric_key(std::string_view name) {
    return fmt::format("{}{}", name, metric(name).suffix);
}

std::optional<std::string> find_metric_fault(std::string_view name, const Comparison& must) {
    const bool has_time = must.unit == Comparison::Unit::nanoseconds;
    const bool has_size = must.unit == Comparison::Unit::bytes;
    switch (metric_unit(name)) {
        case MetricUnit::count:
            if (!has_time && !has_size) return std::nullopt;
            return fmt::format("{} is a count, not a {}; remove the unit", name,
                               has_time ? "time" : "size");
        case MetricUnit::time:
            if (has_time || (must.value == 0 && !has_size)) return std::nullopt;
            return fmt::format("{} is a time; compare it with a duration, such as \"<= 20ms\"",
                               name);
        case MetricUnit::bytes:
            if (!has_time) return std::nullopt;
            return fmt::format("{} is a size; compare it with a size, such as \"<= 16KiB\"", name);
    }
    UNREACHABLE("a unit that is none");
}

std::optional<core::TopicPartition> metric_partition(std::string_view name) {
    if (!name.starts_with(unavailable)) return std::nullopt;
    return parse_partition(name.substr(unavailable.size()));
}

}  // namespace brokerscope::sim::scenario
