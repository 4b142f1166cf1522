#pragma once
// The keys of a run's records, so that pictures can show which records share one. The trace has
// only their hashes; the texts come from the scenario.

#include "sim/judge/trace/trace_index.h"
#include "sim/scenario/scenario.h"
#include "sim/tell/scene/sketch.h"
#include "sim/tell/scene/stage_details.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace brokerscope::sim::scene {

struct RecordKeys {
    struct Use {
        std::size_t key = 0;  ///< in `names`
        core::trace::EventId since;
        friend bool operator==(const Use&, const Use&) = default;
    };
    std::vector<std::string> names;  ///< in alphabetical order
    std::map<RecordId, Use> records;
    StageDetails details{};  ///< the other marks that a lesson adds to the stage
    friend bool operator==(const RecordKeys&, const RecordKeys&) = default;
};

/// Empty if the run has too many keys or records to tell apart by eye.
RecordKeys keys_of(const scenario::Scenario& scenario, const TraceStore& store);

Colour key_colour(std::size_t key);
/// A stripe in the key's color along the foot of a record's card.
void draw_key(Sketch& sketch, Rect card, std::size_t key, const Theme& theme);

}  // namespace brokerscope::sim::scene
