#include "sim/session/portable_actions.h"

#include "sim/scenario/load.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <map>
#include <optional>

namespace brokerscope::sim {

namespace {

/// The place of the event that starts the main phase. Triggers count their matches from there.
std::size_t start_of_main_phase(TraceReader& trace) {
    std::size_t place = trace.lower_bound(core::Instant{0});
    while (place < trace.size() &&
           !std::holds_alternative<trace::RunPhase>(trace.at(place).payload))
        ++place;
    return place;
}

/// Where the message was sent, if that was in the main phase and a fault has affected it since.
std::optional<std::size_t> place_of_sending(TraceReader& trace, trace::MessageId message) {
    std::optional<std::size_t> found;
    for (std::size_t place = start_of_main_phase(trace); place < trace.size(); ++place) {
        const trace::Payload& payload = trace.at(place).payload;
        const auto* sent = std::get_if<trace::MessageSent>(&payload);
        const auto* touched = std::get_if<trace::FaultTouched>(&payload);
        if (sent != nullptr && sent->message == message) found = place;
        if (touched != nullptr && touched->message == message) return found;
    }
    return std::nullopt;
}

/// Counts the messages like `message` up to the one at `last`, as a trigger does. Those with news
/// are counted among themselves, because the number of idle exchanges depends on timing.
std::int64_t count_alike(TraceReader& trace, const trace::Message& message, std::size_t last) {
    const bool is_request = message.kind == trace::Kind::request;
    const std::size_t first = start_of_main_phase(trace);
    const trace::EventId start = trace.at(first).id;
    std::int64_t count = 0;
    for (std::size_t place = first; place <= last; ++place) {
        const trace::Payload& payload = trace.at(place).payload;
        if (const auto* sent = std::get_if<trace::MessageSent>(&payload);
            sent != nullptr && sent->from == message.from && sent->to == message.to &&
            sent->api == message.api && sent->kind == message.kind && sent->quiet == message.quiet)
            ++count;
        if (const auto* idle = std::get_if<trace::Idle>(&payload);
            idle != nullptr && message.quiet && idle->api == message.api &&
            idle->from == (is_request ? message.from : message.to) &&
            idle->to == (is_request ? message.to : message.from))
            count += idle->exchanges - (is_request && idle->first < start ? 1 : 0);
    }
    return count;
}

void name_message(scenario::Fault& fault, const scenario::Scenario& scenario, TraceReader& trace) {
    const auto* at = std::get_if<scenario::AtInstant>(&fault.trigger);
    const auto number = scenario::message_number(fault.action);
    const auto place = at != nullptr && number ? place_of_sending(trace, *number) : std::nullopt;
    if (!place) return;
    const core::Duration later = at->at - trace.at(*place).time;
    const trace::Message message = std::get<trace::MessageSent>(trace.at(*place).payload);
    const std::string event = fmt::format(
        "message.sent: {{from: {}, to: {}, api: {}, kind: {}{}}}, nth: {}",
        scenario::yaml_scalar(trace.names().text(message.from)),
        scenario::yaml_scalar(trace.names().text(message.to)), core::to_string(message.api),
        trace::name_of(message.kind),
        message.api == core::ApiKey::produce ? "" : fmt::format(", quiet: {}", message.quiet),
        count_alike(trace, message, *place));
    const auto named = scenario::load_fault(
        later > core::Duration{}
            ? fmt::format("{{after: {{{}, by: {}ns}}, do: lose}}", event, later.ns)
            : fmt::format("{{when: {{{}}}, do: lose}}", event),
        scenario);
    if (!named) return;  // its sender or receiver is not a node of the scenario
    fault.trigger = named->trigger;
    std::visit(
        [](auto& what) {
            if constexpr (requires { what.filter; }) what.filter.reset();
        },
        fault.action.what);
}

/// Clients emit all of these, and no timer adds one, so their order survives a change of timing.
bool is_landmark(const trace::Payload& payload) {
    return std::holds_alternative<trace::RecordSent>(payload) ||
           std::holds_alternative<trace::BatchSent>(payload) ||
           std::holds_alternative<trace::BatchAcknowledged>(payload) ||
           std::holds_alternative<trace::RecordPolled>(payload) ||
           std::holds_alternative<trace::RecordEffect>(payload);
}

/// An action comes 1 ns after the cursor. An event at a whole millisecond does not count: the
/// scenario's own schedule has put it there, in every release.
bool follows_an_event(TraceReader& trace, core::Instant action) {
    const core::Instant cursor = action - core::nanoseconds(1);
    return cursor.ns % core::milliseconds(1).ns != 0 &&
           trace.lower_bound(cursor) < trace.lower_bound(action);
}

void name_landmark(scenario::Fault& fault, const scenario::Scenario& scenario, TraceReader& trace,
                   Relative relative) {
    const auto* at = std::get_if<scenario::AtInstant>(&fault.trigger);
    if (at == nullptr || (relative == Relative::on_events && !follows_an_event(trace, at->at)))
        return;
    std::map<std::size_t, std::int64_t> counts;
    std::optional<trace::Event> last;
    const std::size_t end = trace.lower_bound(at->at);
    for (std::size_t place = start_of_main_phase(trace); place < end; ++place)
        if (const trace::Event& event = trace.at(place); is_landmark(event.payload)) {
            ++counts[event.payload.index()];
            last = event;
        }
    if (!last) return;
    const std::size_t kind = last->payload.index();
    const auto named = scenario::load_fault(
        fmt::format("{{after: {{{}: {{}}, nth: {}, by: {}ns}}, do: {{heal: all}}}}",
                    trace::kind_names[kind], counts[kind], (at->at - last->time).ns),
        scenario);
    ASSERT(named.has_value());
    fault.trigger = named->trigger;
}

}  // namespace

std::vector<scenario::Fault> portable(std::vector<scenario::Fault> faults,
                                      const scenario::Scenario& scenario, TraceReader trace,
                                      Relative relative) {
    for (scenario::Fault& fault : faults) {
        name_message(fault, scenario, trace);
        name_landmark(fault, scenario, trace, relative);
    }
    return faults;
}

}  // namespace brokerscope::sim
