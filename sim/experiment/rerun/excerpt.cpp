#include "sim/experiment/rerun/excerpt.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// The budget covers about ten reruns with this many events.
constexpr std::uint64_t affordable_events = 25'000;
/// An excerpt continues for this long after the harm and all faults have started.
constexpr core::Duration aftermath = core::seconds(20);

/// The size of a run in events. Processing a record, often with a database, counts as ten more.
std::uint64_t weight_of(const Report& report) {
    return report.events + 10 * static_cast<std::uint64_t>(report.counts.processed);
}

/// The event at which a violation first shows.
std::optional<trace::EventId> first_violation(const Harm& harm, const Report& report) {
    // Only the final read decides whether a record is lost, and what is in a log.
    if (harm.kind == Harm::Kind::check && !harm.name.starts_with("lost-") &&
        !harm.name.ends_with("-log") && harm.example && harm.example->event)
        return trace::EventId{*harm.example->event};
    for (const InvariantRow& row : report.invariants)
        if (harm.kind == Harm::Kind::invariant && row.name == harm.name && row.first)
            return row.first->event;
    return std::nullopt;
}

bool is_failed_send(const Harm& harm, const trace::Event& event, const trace::NameTable& names) {
    const auto* failed = std::get_if<trace::BatchFailed>(&event.payload);
    const auto* refused = std::get_if<trace::RecordRefused>(&event.payload);
    if (harm.kind != Harm::Kind::failed_sends || (failed == nullptr && refused == nullptr))
        return false;
    return names.text(event.node) == harm.who &&
           (harm.reason.empty() ||
            core::to_string(failed != nullptr ? failed->error : refused->error) == harm.reason);
}

/// Nothing if the harm does not show at any event.
std::optional<core::Instant> end_of_excerpt(TraceReader& reader, const Report& report,
                                            const Harm& harm) {
    const std::optional<trace::EventId> violation = first_violation(harm, report);
    if (!violation && !harm.stall && harm.kind != Harm::Kind::failed_sends) return std::nullopt;
    std::optional<core::Instant> onset;
    // A stall that ends must be in the excerpt as a whole. An endless one must outlast the usual
    // timeouts, or a rerun that recovers after one of them would look no better.
    if (harm.stall) onset = std::min(harm.stall->to, harm.stall->from + core::seconds(180));
    core::Instant last_fault, affordable;
    const std::uint64_t last_affordable = affordable_events * report.events / weight_of(report);
    std::vector<std::int32_t> fired;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id.value <= last_affordable) affordable = event.time;
        if (!onset && (event.id == violation || is_failed_send(harm, event, reader.names())))
            onset = event.time;
        const auto* fault = std::get_if<trace::FaultFired>(&event.payload);
        if (fault == nullptr || std::ranges::count(fired, fault->fault) > 0) continue;
        fired.push_back(fault->fault);
        last_fault = event.time;
    }
    if (!onset) return std::nullopt;
    const core::Instant end = std::max(std::max(*onset, last_fault) + aftermath, affordable);
    constexpr std::int64_t step = core::seconds(5).ns;
    return core::Instant{(end.ns + step - 1) / step * step};
}

Harm part_in(const Outcome& outcome, Harm harm) {
    harm.amount = 0;
    harm.others = INT32_MAX;
    Harm for_any_reason = harm;
    for_any_reason.reason.clear();
    harm.amount = measure(harm, outcome);
    harm.others = measure(for_any_reason, outcome) - harm.amount;
    return harm;
}

}  // namespace

std::optional<Excerpt> make_excerpt(TraceReader& reader, const Reruns& reruns,
                                    const Outcome& original, const Harm& harm) {
    const std::uint64_t events = original.report.events;
    if (!reruns.run_until || weight_of(original.report) < 2 * affordable_events)
        return std::nullopt;
    const std::optional<core::Instant> until = end_of_excerpt(reader, original.report, harm);
    if (!until) return std::nullopt;
    const std::size_t end = reader.lower_bound(*until);
    if (end >= reader.size() || reader.at(end).id.value > events / 2) return std::nullopt;
    Excerpt excerpt{.until = *until, .reruns = reruns};
    excerpt.reruns.needs_control = false;
    excerpt.reruns.run = [run = reruns.run_until, until = *until](
                             const scenario::Scenario& scenario, std::uint64_t work_max) {
        return run(scenario, work_max, until);
    };
    Rerun control = excerpt.reruns.run(reruns.scenario, budget_after(original.report) / 2);
    if (control.end != Rerun::End::finished) return std::nullopt;
    excerpt.outcome = std::move(control.outcome);
    excerpt.harm = part_in(excerpt.outcome, harm);
    if (excerpt.harm.amount == 0) return std::nullopt;
    return excerpt;
}

std::uint64_t budget_after(const Report& run) {
    // Recording an event and reading it for the explanation costs about 4 units of work.
    constexpr std::uint64_t total = 1'300'000, per_event = 4, least = 450'000;
    return std::clamp(total - std::min(total, run.events * per_event), least, Lab::default_budget);
}

}  // namespace brokerscope::sim::cause
