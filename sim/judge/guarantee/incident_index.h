#pragma once
// The incidents of a run, each with its scope, and the one rule that decides whether an incident
// covers a violation.

#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/exceptions.h"

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace brokerscope::sim {

/// Later than every event, but before `no_event`, which stands for no limit.
inline constexpr trace::EventId end_of_run{trace::no_event.value - 1};

struct Incident {
    static constexpr std::int32_t all_partitions = -1;

    IncidentKind kind = IncidentKind::records_lost;
    trace::Partition partition = {};  ///< without a topic: any
    trace::Name who = {};             ///< a client or a group; empty: any
    core::Offset first_offset{INT64_MIN}, last_offset{INT64_MAX};
    trace::EventId first = trace::no_event;  ///< mandatory, like `last`
    trace::EventId last = trace::no_event;   ///< `end_of_run` if it lasts
    Allowance allowance;                     ///< without a reason, it gets the first of its row
    std::size_t detail = 0;  ///< for a loss or a sequence break: its index in its own list
};

/// Where and when something must have happened to have caused a violation.
struct Exposure {
    trace::Partition partition = {};
    std::span<const trace::Name> who = {};
    std::optional<core::Offset> offset = std::nullopt;  ///< none: any
    trace::EventId since{0};
    trace::EventId before = trace::no_event;
};

/// A value for `Exposure::before` that includes `event`.
constexpr trace::EventId through(trace::EventId event) {
    return event == trace::no_event ? event : trace::EventId{event.value + 1};
}

bool covers(const Incident& incident, const Exposure& exposure);

class IncidentIndex {
public:
    /// Pre: it has the scope that its row in the table of exceptions requires.
    void add(Incident incident);
    /// The reason of the earliest incident of these kinds that covers `exposure`, and that `also`
    /// accepts if there is such a condition.
    Allowance find(std::span<const IncidentKind> kinds, const Exposure& exposure,
                   const std::function<bool(const Incident&)>& also = {}) const;
    Allowance find(IncidentKind kind, const Exposure& exposure,
                   const std::function<bool(const Incident&)>& also = {}) const {
        return find(std::span(&kind, 1), exposure, also);
    }

private:
    std::map<IncidentKind, std::map<trace::Partition, std::vector<Incident>>> incidents_;
};

}  // namespace brokerscope::sim
