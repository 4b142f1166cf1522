#include "sim/teach/sandbox/continued/continuation.h"

#include "core/base/assert.h"
#include "sim/scenario/encoding.h"
#include "sim/scenario/layer_words.h"
#include "sim/scenario/load.h"
#include "sim/scenario/writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim::sandbox {

namespace {

/// The version, the behavior level, the time, the event and `+layer` or `-layer` follow.
constexpr std::string_view continuation_marker = "# sandbox-continues ";
/// Version 1, of release 0.3.0, has no behavior level.
constexpr int continuation_version = 2;
constexpr std::string_view action_prefix = "sandbox-";

void add_fault_at(scenario::Scenario& story, core::Instant time, scenario::Action action) {
    scenario::Fault& fault = story.faults.emplace_back();
    fault.trigger = scenario::AtInstant{.at = time};
    fault.action = std::move(action);
}

/// A saved action is pinned to the number of an input, which any earlier change shifts.
void unpin_after(scenario::Scenario& story, core::Instant time) {
    for (scenario::Fault& fault : story.faults)
        if (auto* trigger = std::get_if<scenario::AtInstant>(&fault.trigger);
            trigger != nullptr && trigger->at > time)
            trigger->step.reset();
}

}  // namespace

Continuation continuation_of(const Recording& recording, Position at,
                             const stage::Options& staging) {
    ASSERT(!recording.was_served());
    scenario::Scenario story = recording.scenario();
    story.faults.insert(story.faults.end(), recording.edits().begin(), recording.edits().end());
    story.expect = {};
    // The continued run does not settle, so whatever settling has done by now becomes a fault.
    TraceReader reader(recording.store());
    std::optional<trace::EventId> settled;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (const auto* entered = std::get_if<trace::RunPhase>(&event.payload);
            entered != nullptr && entered->phase > trace::Phase::story && !settled) {
            settled = event.id;
            story.duration = std::max(event.time - core::Instant{}, core::seconds(1));
        }
        if (!settled) continue;
        if (event.id > at.event || event.time > core::Instant{} + story.duration) break;
        const auto* ended = std::get_if<trace::FaultEnded>(&event.payload);
        if (const scenario::Fault* fault = ended != nullptr ? story.fault(ended->fault) : nullptr)
            add_fault_at(story, event.time,
                         {scenario::Heal{
                             scenario::name_of(*fault, static_cast<std::size_t>(ended->fault))}});
    }
    if (settled && *settled <= at.event) at.event = trace::no_event;
    return {scenario::to_yaml(story), at, staging.shown,
            staging.hidden.with({}, {stage::Layer::score, stage::Layer::causes}),
            story.cluster.fixes.behavior_level()};
}

Recorded record(const Continuation& continuation, const std::function<bool()>& go_on) {
    auto story = scenario::load(continuation.scenario, "the sandbox",
                                {.behavior_level = continuation.behavior_level});
    if (story) {
        // Whole seconds, and the audit is an event that the main phase never sees.
        const core::Duration least =
            core::seconds(continuation.at.time.ns / core::seconds(1).ns) + headroom;
        story = scenario::load(
            continuation.scenario, "the sandbox",
            {.sets = {"until=null", "until={audit.ended: {}}",
                      "duration=" + scenario::to_string(std::max(story->duration, least))},
             .behavior_level = continuation.behavior_level});
    }
    if (!story) return std::unexpected(story.error().lines().front());
    auto made = Recording::make(std::move(*story), {}, go_on);
    if (made == nullptr) return std::unexpected("Canceled.");
    if (!made->complaint().empty()) return std::unexpected(made->complaint());
    return made;
}

std::string with_action(const Recording& recording, core::Instant now, const ActChoice& choice) {
    scenario::Scenario story = recording.scenario();
    std::erase_if(story.faults, [&](const scenario::Fault& fault) {
        const auto* trigger = std::get_if<scenario::AtInstant>(&fault.trigger);
        return fault.id.starts_with(action_prefix) && trigger != nullptr && trigger->at > now;
    });
    unpin_after(story, now);
    std::string id;
    for (int number = 1;
         id.empty() || std::ranges::count(story.faults, id, &scenario::Fault::id) > 0; ++number)
        id = fmt::format("{}{}", action_prefix, number);
    add_fault_at(story, now + core::nanoseconds(1), choice.action);
    story.faults.back().id = id;
    story.faults.back().end = choice.end;
    return scenario::to_yaml(story);
}

std::string with_changes(const Recording& recording, const std::vector<std::string>& sets) {
    auto story = scenario::load(recording.save(), "the sandbox", {.sets = sets});
    ASSERT(story.has_value());
    unpin_after(*story, core::Instant{-1});
    return scenario::to_yaml(*story);
}

std::string saved_text(const Continuation& continuation) {
    std::string text =
        fmt::format("{}{}{} {} {} {}", continuation.scenario, continuation_marker,
                    continuation_version, core::number_of(continuation.behavior_level),
                    continuation.at.time.ns, continuation.at.event.value);
    for (std::size_t i = 0; i < std::size(scenario::layer_words); ++i)
        if (const auto layer = static_cast<stage::Layer>(i);
            continuation.shown.has(layer) || continuation.hidden.has(layer))
            text += fmt::format(" {}{}", continuation.hidden.has(layer) ? '-' : '+',
                                scenario::layer_words[i]);
    return text + '\n';
}

std::optional<Continuation> parse_continuation(std::string_view file) {
    Continuation read{scenario::decode_text(file).text, {}};
    const std::size_t found = read.scenario.rfind(fmt::format("\n{}", continuation_marker));
    if (found == std::string::npos) return std::nullopt;
    const std::size_t start = found + 1;
    const std::string line = read.scenario.substr(start, read.scenario.find('\n', start) - start);
    read.scenario.erase(start, line.size() + 1);
    std::istringstream fields(line.substr(continuation_marker.size()));
    int version = 0;
    std::int64_t stated = core::number_of(core::BehaviorLevel::release_0_3);
    if (!(fields >> version) || version < 1 || version > continuation_version) return std::nullopt;
    if (version > 1) fields >> stated;
    const auto level = core::behavior_level_from(stated);
    if (!level) return std::nullopt;
    read.behavior_level = *level;
    if (!(fields >> read.at.time.ns >> read.at.event.value) || read.at.time.ns < 0 ||
        read.at.time.ns > INT64_MAX / 2)
        return std::nullopt;
    for (std::string word; fields >> word;)
        if (const auto layer = stage::layer_named(std::string_view(word).substr(1)))
            (word.front() == '+' ? read.shown : read.hidden).set(*layer, true);
    return read;
}

}  // namespace brokerscope::sim::sandbox
