#include "sim/scenario/clock_forward.h"

#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

/// How often a broker compares its data with the wall clock.
constexpr std::string_view expiry_check_settings[] = {
    "log.retention.check.interval.ms", "offsets.retention.check.interval.ms",
    "producer.id.expiration.check.interval.ms", "log.cleaner.backoff.ms"};

/// Keeps the sum of all gains far below the 292 years that a duration can hold.
constexpr core::Duration clock_gain_max = core::seconds(std::int64_t{36'500} * 24 * 3600);

struct ExpiryCheck {
    std::string_view setting;
    std::int64_t interval_ms = 0;
};

ExpiryCheck rarest_expiry_check(const Cluster& cluster) {
    const Settings defaults = setting_defaults(core::ConfigRole::broker);
    ExpiryCheck rarest;
    for (const Broker& broker : cluster.brokers)
        for (const std::string_view name : expiry_check_settings)
            for (const Settings* settings : {&broker.config, &defaults}) {
                const auto found = settings->find(name);
                if (found == settings->end()) continue;
                const std::int64_t interval_ms = parse_integer(found->second).value_or(0);
                if (interval_ms > rarest.interval_ms) rarest = {name, interval_ms};
                break;
            }
    return rarest;
}

/// Calls `visit(what)` for each action of this kind that `action` may turn out to be.
template <class What>
void for_each_choice(const Action& action, const auto& visit) {
    if (const auto* what = std::get_if<What>(&action.what)) visit(*what);
    if (const auto* one_of = std::get_if<OneOf>(&action.what))
        for (const Action& inner : one_of->actions) for_each_choice<What>(inner, visit);
}

/// Applications turn such a time into a timestamp by counting back from their clock.
bool seeks_by_time(const Scenario& scenario) {
    bool seeks = std::ranges::any_of(scenario.clients, [](const Client& client) {
        return client.consumer && client.consumer->seek &&
               client.consumer->seek->to == Seek::To::time;
    });
    for (const Fault& fault : scenario.faults)
        for_each_choice<ResetOffsets>(fault.action, [&](const ResetOffsets& reset) {
            seeks |= reset.to == ResetOffsets::To::time;
        });
    return seeks;
}

core::Duration earliest_firing(const Trigger& trigger) {
    const auto* at = std::get_if<AtInstant>(&trigger);
    return at == nullptr ? core::Duration{} : std::max(at->at - core::Instant{}, core::Duration{});
}

/// Empty if nothing is wrong.
std::string find_forward_problem(const Scenario& scenario, const Fault& fault,
                                 const ClockForward& forward) {
    const auto* on_event = std::get_if<OnEvent>(&fault.trigger);
    if (std::holds_alternative<Repeatedly>(fault.trigger) ||
        (on_event != nullptr && (on_event->nth.all || on_event->nth.matches.size() > 1)))
        return "clock.forward cannot repeat; write one fault for each period that it skips";
    if (forward.by <= core::Duration{})
        return "clock.forward needs a \"by\" that is longer than 0s, such as 7d";
    const ExpiryCheck check = rarest_expiry_check(scenario.cluster);
    if (forward.margin().ns / 1'000'000 <= check.interval_ms)
        return fmt::format(
            "clock.forward needs an \"over\" that is more than three times {} ({}), so that "
            "brokers "
            "notice what has expired; increase \"over\" or lower that setting",
            check.setting,
            write_setting(core::ConfigRole::broker, check.setting,
                          std::to_string(check.interval_ms)));
    const core::Duration start = earliest_firing(fault.trigger);
    if (forward.over > scenario.duration - start)
        return fmt::format(
            "clock.forward takes {} of virtual time, but the run ends at {}; "
            "increase \"duration\"",
            to_string(forward.over), to_string(scenario.duration));
    if (seeks_by_time(scenario))
        return "clock.forward cannot be combined with a time in \"seek\" or \"reset-offsets\"; use "
               "an offset or an end of the log, or auto.offset.reset=by_duration";
    return {};
}

}  // namespace

core::Duration most_time_skipped(const Scenario& scenario) {
    core::Duration sum;
    for (const Fault& fault : scenario.faults)
        for_each_choice<ClockForward>(fault.action, [&](const ClockForward& forward) {
            sum = std::min(sum + std::min(forward.by, clock_gain_max), clock_gain_max);
        });
    return sum;
}

void check_clock_forwards(const Scenario& scenario, Diagnostics& diagnostics) {
    // After another error, the durations may be placeholders for what could not be read.
    if (!diagnostics.empty()) return;
    core::Duration room = clock_gain_max;
    for (const Fault& fault : scenario.faults)
        for_each_choice<ClockForward>(fault.action, [&](const ClockForward& forward) {
            std::string problem = find_forward_problem(scenario, fault, forward);
            if (problem.empty() && forward.by > room)
                problem =
                    "clock.forward can skip at most 100 years (36500d) in a run; lower \"by\"";
            if (problem.empty())
                room = room - forward.by;
            else
                diagnostics.add(fault.place, std::move(problem));
        });
}

}  // namespace brokerscope::sim::scenario
