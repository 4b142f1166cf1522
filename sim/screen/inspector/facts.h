#pragma once
// What is true of one thing at the cursor, as a tree of names and values. Rows that come of an
// event know it (a place to jump to), rows that are another thing know its id (to go on from
// there). Nothing later than the cursor is looked at.

#include "sim/language/speech.h"
#include "sim/screen/playback/playhead.h"

#include <string>
#include <vector>

namespace brokerscope::sim::ui {

/// A row and those under it.
struct Fact {
    std::string name;
    std::string value;
    std::string entity;                      ///< of the thing that the value is
    trace::EventId event = trace::no_event;  ///< where it came to be
    std::vector<Fact> parts;

    /// Appends a part. The result is valid until the next one is appended.
    Fact& add(std::string_view what, std::string_view is, std::string_view thing = {},
              trace::EventId origin = trace::no_event);
};

/// All that is known of `entity` at the cursor; no parts if it is not there. The name is what it is
/// called, in words.
Fact factsOf(Playhead& run, const std::string& entity, const Speech& say);

}  // namespace brokerscope::sim::ui
