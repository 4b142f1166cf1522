#pragma once
// The figures of a run as they grow: what each broker's disk and each client has done by now. Who
// samples only looks between two inputs, so that the run stays the same.

#include "sim/judge/metrics/metric_values.h"
#include "sim/run/run.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace brokerscope::sim {

/// A figure that has changed since it was told last.
struct Sample {
    core::Instant time;
    std::string_view node;  ///< empty: the whole run
    std::string_view name;  ///< as in a report
    std::int64_t value = 0;
};

class FigureSeries {
public:
    using Tell = std::function<void(const Sample&)>;

    /// `run` outlives it, and has not begun.
    FigureSeries(Run& run, Tell tell) : run_(run), tell_(std::move(tell)) {}

    /// Runs to the end and looks every `interval` of virtual time in which something happens; at
    /// the end also at the figures of the whole run. `go_on` is asked at each look; false stops.
    void finish(core::Duration interval, const std::function<bool()>& go_on);

private:
    void look();
    void tell(std::string_view node, const MetricValues& values);

    Run& run_;
    Tell tell_;
    std::map<std::pair<std::string, std::string>, std::int64_t> told_;
};

}  // namespace brokerscope::sim
