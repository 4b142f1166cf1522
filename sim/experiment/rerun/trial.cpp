#include "sim/experiment/rerun/trial.h"

#include "sim/experiment/rerun/outcome_listener.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

cause::Rerun rerun(scenario::Scenario scenario, std::uint64_t work_max, core::Instant until,
                   const std::function<bool()>& go_on) {
    using End = cause::Rerun::End;
    // The variants that it is compared with would have to run as well.
    scenario.expect.compare.clear();
    scenario.others = {};
    cause::OutcomeListener listener(scenario);
    Run run(scenario, {.record = false, .store_trace = false, .listener = &listener});
    listener.set_names(run.world().names());
    constexpr std::uint64_t ask_every = 1024;
    for (std::uint64_t steps = 0; run.step() && run.now() < until; ++steps) {
        if (steps % ask_every != 0) continue;
        if (go_on && !go_on()) return {.end = End::interrupted, .work = listener.work()};
        if (listener.work() > work_max) return {.end = End::too_long, .work = listener.work()};
    }
    if (!run.boot_error().empty()) return {.end = End::no_boot, .work = listener.work()};
    cause::Rerun made = std::move(listener).finish(run.report());
    made.outcome.report.events = run.events();
    return made;
}

std::optional<scenario::MessageFilter>* filter_of(scenario::Action& action) {
    if (auto* lose = std::get_if<scenario::Lose>(&action.what)) return &lose->filter;
    if (auto* delay = std::get_if<scenario::Delay>(&action.what)) return &delay->filter;
    if (auto* hold = std::get_if<scenario::Hold>(&action.what)) return &hold->filter;
    if (auto* answer = std::get_if<scenario::Answer>(&action.what)) return &answer->filter;
    return nullptr;
}

/// A trigger for the message as "the third Produce response from broker-1 to shop".
std::string describe_message(const Recording& recording, const Flight& flight) {
    TraceReader reader(recording.store());
    const bool is_request = flight.kind == trace::Kind::request;
    std::int64_t nth = 0;
    for (std::size_t place = reader.lower_bound(core::Instant{}); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > flight.sent_event) break;
        if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload))
            nth += sent->from == flight.from && sent->to == flight.to && sent->api == flight.api &&
                   sent->kind == flight.kind;
        const auto* idle = std::get_if<trace::Idle>(&event.payload);
        if (idle != nullptr && idle->api == flight.api &&
            idle->from == (is_request ? flight.from : flight.to) &&
            idle->to == (is_request ? flight.to : flight.from))
            nth += idle->exchanges;
    }
    return fmt::format("{{message.sent: {{from: {}, to: {}, api: {}, kind: {}}}, nth: {}}}",
                       recording.names().text(flight.from), recording.names().text(flight.to),
                       core::to_string(flight.api), trace::name_of(flight.kind), nth);
}

/// Input and message numbers hold for one run only. Rewrites a fault that uses them so that it
/// means the same in a changed run.
void make_portable(scenario::Fault& fault, const Recording& recording) {
    auto* at = std::get_if<scenario::AtInstant>(&fault.trigger);
    if (at == nullptr) return;
    at->step.reset();
    std::optional<scenario::MessageFilter>* filter = filter_of(fault.action);
    if (filter == nullptr || !filter->has_value()) return;
    const auto& fields = (*filter)->fields;
    const auto field = std::ranges::find(fields, "message", &scenario::FieldCondition::name);
    const auto* number = field == fields.end() ? nullptr : std::get_if<std::int64_t>(&field->value);
    const Flight* flight =
        number == nullptr ? nullptr : recording.flights().find(trace::MessageId{*number});
    if (flight == nullptr) return;
    const auto model = scenario::load_fault(
        fmt::format("{{when: {}, do: lose}}", describe_message(recording, *flight)),
        recording.scenario());
    if (!model) return;
    fault.trigger = model->trigger;
    filter->reset();
}

}  // namespace

std::optional<cause::Reruns> reruns_of(const Recording& recording, std::function<bool()> go_on) {
    if (recording.was_served()) return std::nullopt;
    cause::Reruns reruns{.scenario = recording.scenario(), .edits = recording.edits().size()};
    for (const scenario::Fault& edit : recording.edits()) {
        add_growth(reruns.scenario, edit.action);
        reruns.scenario.faults.push_back(edit);
    }
    for (scenario::Fault& fault : reruns.scenario.faults) make_portable(fault, recording);
    reruns.needs_control =
        recording.file() != nullptr || reruns.scenario.faults != recording.scenario().faults;
    reruns.run = [go_on](const scenario::Scenario& scenario, std::uint64_t work_max) {
        return rerun(scenario, work_max, core::Instant::never(), go_on);
    };
    reruns.run_until = [go_on = std::move(go_on)](const scenario::Scenario& scenario,
                                                  std::uint64_t work_max, core::Instant until) {
        return rerun(scenario, work_max, until, go_on);
    };
    return reruns;
}

std::optional<Report> try_settings(const Recording& recording,
                                   const std::vector<std::string>& settings,
                                   const std::function<bool()>& go_on) {
    if (recording.was_served()) return std::nullopt;
    const std::string text = recording.save();
    const std::uint64_t seed = recording.scenario().seed;
    const auto was =
        scenario::load(text, "the same run", {.variant = {}, .sets = {}, .seed = seed});
    auto is = scenario::load(text, "the same run", {.variant = {}, .sets = settings, .seed = seed});
    if (!was || !is || *was == *is) return std::nullopt;
    Run run(std::move(*is), {.store_trace = false});
    bool stopped = false;
    run.finish([&] {
        stopped = go_on && !go_on();
        return !stopped;
    });
    if (stopped || !run.boot_error().empty()) return std::nullopt;
    return run.report();
}

}  // namespace brokerscope::sim
