#include "sim/lesson/model/opening.h"

#include "sim/lesson/model/find_stop.h"

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

/// A send or poll that is further from the deciding moment does not lead up to it.
constexpr core::Duration lead_max = core::milliseconds(200);
constexpr core::Duration lead_without_landmark = core::milliseconds(10);

std::optional<core::Instant> first_trigger(const std::vector<scenario::Fault>& faults,
                                           const Recording& recording) {
    core::Instant first = core::Instant::never();
    for (const scenario::Fault& fault : faults) {
        if (const auto* at = std::get_if<scenario::AtInstant>(&fault.trigger))
            first = std::min(first, at->at);
        const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger);
        if (on == nullptr) continue;
        const std::int64_t nth = on->nth.matches.empty() ? 1 : std::ranges::min(on->nth.matches);
        if (const auto stop = find_event(on->event, nth, recording))
            first = std::min(first, stop->time + on->by);
    }
    return first == core::Instant::never() ? std::nullopt : std::optional(first);
}

std::optional<core::Instant> first_send(const Recording& recording) {
    TraceReader reader(recording.store());
    for (std::size_t place = reader.lower_bound(core::Instant{0}); place < reader.size(); ++place)
        if (const trace::Event& event = reader.at(place);
            std::holds_alternative<trace::RecordSent>(event.payload))
            return event.time;
    return std::nullopt;
}

}  // namespace

Stop opening_of(const Try& challenge, const Recording& undisturbed) {
    const Stop beginning = beginning_of(undisturbed);
    if (challenge.allowed.empty() || !challenge.solution_sets.empty()) return beginning;
    const core::Instant zero{0};
    const core::Instant deciding =
        challenge.solution.empty()
            ? std::max(first_trigger(undisturbed.scenario().faults, undisturbed).value_or(zero),
                       first_send(undisturbed).value_or(zero))
            : first_trigger(challenge.solution, undisturbed).value_or(zero);
    if (deciding >= end_of(undisturbed).time) return beginning;

    Stop opening = beginning;
    bool at_landmark = false;
    TraceReader reader(undisturbed.store());
    for (std::size_t place = reader.lower_bound(zero); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time > deciding) break;
        const bool is_landmark = std::holds_alternative<trace::RecordSent>(event.payload) ||
                                 std::holds_alternative<trace::RecordPolled>(event.payload);
        if (is_landmark && deciding - event.time <= lead_max) {
            opening = {event.id, event.time};
            at_landmark = true;
        } else if (!at_landmark && deciding - event.time >= lead_without_landmark) {
            opening = {event.id, deciding - lead_without_landmark};
        }
    }
    return opening;
}

}  // namespace brokerscope::sim::lesson
