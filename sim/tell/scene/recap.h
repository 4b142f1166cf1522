#pragma once
// What has happened in a run up to a stop, in a few weighted lines. Events of one kind at one node
// share a line: "billing performs “charge” for #1–3". Nothing after the stop is read.

#include "sim/judge/trace/trace_index.h"
#include "sim/judge/view/flights.h"
#include "sim/judge/view/harm.h"
#include "sim/scenario/scenario.h"
#include "sim/tell/scene/stop_notes.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

struct RecapRun {
    const scenario::Scenario& scenario;
    const TraceStore& store;
    const TraceIndex& index;
    const Flights& flights;
    std::span<const Harm> harms;
};

struct RecapSpan {
    trace::EventId until;
    /// The event `until` is the reason for the stop. It outweighs everything else.
    bool is_event = false;
    /// What happened up to this event has been seen before, and weighs less.
    trace::EventId since{0};
    std::vector<trace::EventId> evidence{};  ///< events that get a line of their own
    std::vector<std::string> nodes{};        ///< whose events weigh more
    std::string_view words{};  ///< English; the kinds of events that it names weigh more
};

std::vector<Happening> recap(const RecapRun& run, const RecapSpan& span, std::string_view language);

/// A fault's target, with roles such as `leader(orders/0)` spelled out.
std::string target_in_words(std::string_view target, std::string_view language);

/// In their order, as on their cards: `#1–3, #5`.
std::string record_list(std::span<const RecordId> records, const scenario::Scenario& scenario,
                        const trace::NameTable& names);

}  // namespace brokerscope::sim::scene
