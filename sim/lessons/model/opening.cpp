#include "sim/lessons/model/opening.h"

#include "sim/lessons/model/find_stop.h"
#include "sim/scenario/write/differences.h"

#include <algorithm>
#include <set>
#include <tuple>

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

template <class... Facts>
std::optional<core::Instant> first_time_of(const Recording& recording) {
    TraceReader reader(recording.store());
    for (std::size_t place = reader.lower_bound(core::Instant{0}); place < reader.size(); ++place)
        if (const trace::Event& event = reader.at(place);
            (std::holds_alternative<Facts>(event.payload) || ...))
            return event.time;
    return std::nullopt;
}

std::optional<core::Instant> first_send(const Recording& recording) {
    return first_time_of<trace::RecordSent, trace::CallMade>(recording);
}

/// What retention or compaction removes is often the answer.
core::Instant first_removal(const Recording& recording) {
    return first_time_of<trace::LogStartAdvanced, trace::RecordsCompacted>(recording).value_or(
        core::Instant::never());
}

bool differ_in_consumers_only(const scenario::Scenario& one, const scenario::Scenario& other) {
    return std::ranges::all_of(scenario::differences(one, other), [&](const auto& difference) {
        return std::ranges::any_of(other.clients, [&](const scenario::Client& client) {
            return !client.producer &&
                   (difference.path + ".").starts_with("clients." + client.family + ".");
        });
    });
}

/// The faults of the second run that the question is about. Those that the first run has too only
/// set the scene, unless there are no others.
std::vector<scenario::Fault> faults_in_question(const Recording& first, const Recording& second) {
    std::vector<scenario::Fault> own = second.scenario().faults;
    std::erase_if(own, [&](const scenario::Fault& fault) {
        return std::ranges::any_of(first.scenario().faults, [&](const scenario::Fault& other) {
            return other.trigger == fault.trigger && other.action == fault.action;
        });
    });
    return own.empty() ? second.scenario().faults : own;
}

/// What the consumers did up to an instant: where they started, and which records had an effect.
using Deed = std::tuple<std::string_view, std::size_t, core::Offset>;
std::vector<std::pair<Deed, core::Instant>> deeds_in(const Recording& recording,
                                                     core::Instant end) {
    std::vector<std::pair<Deed, core::Instant>> deeds;
    TraceReader reader(recording.store());
    for (std::size_t place = reader.lower_bound(core::Instant{0}); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time > end) break;
        const auto* reset = std::get_if<trace::PositionReset>(&event.payload);
        const auto* effect = std::get_if<trace::RecordEffect>(&event.payload);
        if (reset != nullptr || effect != nullptr)
            deeds.emplace_back(Deed{reader.names().text(event.node), event.payload.index(),
                                    reset != nullptr ? reset->to : effect->offset},
                               event.time);
    }
    return deeds;
}

/// Without a fault: the first send, or the last moment at which both runs are the same if only
/// their consumers differ.
core::Instant opening_without_fault(const Recording& first, const Recording& second,
                                    core::Instant start, core::Instant stop) {
    if (start >= stop) return core::Instant{0};
    if (!differ_in_consumers_only(first.scenario(), second.scenario())) return start;
    const auto ours = deeds_in(first, stop);
    const auto theirs = deeds_in(second, stop);
    const auto [one, other] = std::ranges::mismatch(ours, theirs);
    if (one == ours.end() && other == theirs.end()) return start;
    const auto forward =
        first_time_of<trace::RecordDerived, trace::RecordParked, trace::ApplicationStopped>(second);
    const core::Instant fork = std::min(
        {one == ours.end() ? stop : one->second, other == theirs.end() ? stop : other->second,
         forward == first_time_of<trace::RecordDerived>(first) ? stop : forward.value_or(stop),
         first_removal(second)});
    return std::max(start, fork - core::nanoseconds(1));
}

}  // namespace

core::Instant opening_of(const Recording& first, const Recording& second, core::Instant stop) {
    const core::Instant start = first_send(second).value_or(core::Instant{0});
    const core::Duration instant = core::nanoseconds(1);
    const auto fault = first_trigger(faults_in_question(first, second), second);
    if (!fault || *fault <= start || *fault > stop)
        return opening_without_fault(first, second, start, stop);
    const auto same = first_trigger(first.scenario().faults, first);
    // A fault that both runs have comes much later in one only if they have differed for long.
    if (same && *fault - *same >= core::seconds(1) &&
        first.scenario().faults == second.scenario().faults)
        return start;
    core::Instant fork = std::min(*fault, first_removal(second));
    const auto ours = deeds_in(first, end_of(first).time);
    const auto theirs = deeds_in(second, fork);
    std::set<Deed> known;
    for (const auto& [deed, time] : ours) known.insert(deed);
    const auto differs =
        std::ranges::find_if(theirs, [&](const auto& one) { return !known.contains(one.first); });
    if (differs != theirs.end()) fork = differs->second;
    // The same fault may come a little earlier in the first run.
    if (same && fork - *same < lead_max) fork = std::min(fork, *same);
    return std::max(start, fork - instant);
}

core::Duration lag_at_opening(const Recording& first, const Recording& second,
                              core::Instant opening) {
    const auto ours = first_time_of<trace::BatchSent>(first);
    const auto theirs = first_time_of<trace::BatchSent>(second);
    if (!ours || !theirs || *ours > opening || *theirs <= opening || *theirs - *ours > lead_max)
        return {};
    const auto fault = first_trigger(second.scenario().faults, second);
    if (!fault || *fault <= *theirs) return {};
    return std::min(*theirs - *ours, *fault - opening - core::nanoseconds(1));
}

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
