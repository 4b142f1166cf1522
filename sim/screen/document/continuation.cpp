#include "sim/screen/document/continuation.h"

#include "core/base/assert.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/screen/document/saved_moment.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <sstream>

namespace brokerscope::sim {

namespace {

/// The version, the time, the event and the layers follow. Version 2 has a number after the
/// version, which only release 0.4.0 reads.
constexpr std::string_view continuation_marker = "\n# sandbox-continues ";
/// The audit is an event that the main phase never sees.
constexpr std::string_view never_seen = "audit.ended";
constexpr core::Duration headroom = core::seconds(150);

void add_fault_at(scenario::Scenario& story, core::Instant time, scenario::Action action) {
    scenario::Fault& fault = story.faults.emplace_back();
    fault.trigger = scenario::AtInstant{.at = time};
    fault.action = std::move(action);
}

}  // namespace

Continuation continuation_of(const Recording& recording, core::Instant time,
                             trace::EventId cursor) {
    ASSERT(!recording.was_served());
    scenario::Scenario story = recording.scenario();
    std::ranges::move(recording.portable_edits(), std::back_inserter(story.faults));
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
        if (event.id > cursor || event.time > core::Instant{} + story.duration) break;
        const auto* ended = std::get_if<trace::FaultEnded>(&event.payload);
        if (const scenario::Fault* fault = ended != nullptr ? story.fault(ended->fault) : nullptr)
            add_fault_at(story, event.time,
                         {scenario::Heal{
                             scenario::name_of(*fault, static_cast<std::size_t>(ended->fault))}});
    }
    if (settled && *settled <= cursor) cursor = trace::no_event;
    story.until = scenario::EventMatch{.kind = trace::kind_index(never_seen).value_or(0),
                                       .written_kind = std::string(never_seen)};
    story.duration =
        std::max(story.duration, core::seconds(time.ns / core::seconds(1).ns) + headroom);
    return {scenario::to_yaml(story), time, cursor};
}

std::string with_moment(std::string text, const Recording& run, core::Instant time,
                        trace::EventId event, std::span<const std::string> layers) {
    const scenario::Scenario& story = run.scenario();
    if (!story.until || story.until->written_kind != never_seen) return text;
    if (text.ends_with('\n')) text.pop_back();
    text += fmt::format("{}2 4 {} {}", continuation_marker, time.ns, event.value);
    for (const std::string& layer : layers) text += " " + layer;
    return text + "\n";
}

std::optional<Continuation> parse_continuation(std::string_view file) {
    Continuation read{scenario::decode_text(file), {}};
    const std::size_t start = read.text.rfind(continuation_marker);
    if (start == std::string::npos) return std::nullopt;
    const std::string line = read.text.substr(start, read.text.find('\n', start + 1) - start);
    read.text.erase(start, line.size());
    std::istringstream fields(line.substr(continuation_marker.size()));
    int version = 0;
    if (!(fields >> version) || version < 1 || version > 2) return std::nullopt;
    if (std::int64_t ignored = 0; version == 2) fields >> ignored;
    if (!(fields >> read.time.ns >> read.event.value) || read.time.ns < 0 ||
        read.time.ns > INT64_MAX / 2)
        return std::nullopt;
    for (std::string word; fields >> word;) read.layers.push_back(word);
    return read;
}

}  // namespace brokerscope::sim
