#pragma once
// The figures of a run that its events tell (docs/reference/trace.md lists them): its traffic, how
// long an application waits for what it called, time in which a partition accepted no write,
// requests by API.

#include "core/trace/events.h"
#include "sim/judge/metrics/distribution.h"
#include "sim/judge/metrics/metric_values.h"
#include "sim/judge/metrics/traffic.h"

#include <cstdint>
#include <map>

namespace brokerscope::sim {

namespace trace = core::trace;

class Metrics {
public:
    explicit Metrics(const trace::NameTable& names);

    void on_event(const trace::Event& event);
    /// The figures so far; `end` closes what is still open.
    MetricValues values(core::Instant end) const;
    const Traffic& traffic() const { return traffic_; }

private:
    /// What an application calls services for, from its first call on.
    struct Called {
        core::Instant since;
        core::Instant answered;
        std::int32_t open = 0;
        bool failed = false;
    };
    struct Leadership {
        bool available = false;
        trace::Name leader;
        core::Instant since{0};
        core::Duration unavailable{0};
    };

    void set_available(trace::Partition partition, bool available, core::Instant now);

    const trace::NameTable& names_;
    Traffic traffic_;
    std::map<std::pair<trace::Name, trace::RecordNumber>, Called> called_;
    std::map<trace::Partition, Leadership> leaders_;
    std::map<core::ApiKey, std::int64_t> requests_;
    core::Duration throttled_;
};

}  // namespace brokerscope::sim
