#pragma once
// Protocol state that a stop shows when the lesson speaks of it, and inconsistent logs, which it
// always shows.

#include "sim/teach/lesson/play/tags.h"
#include "sim/tell/scene/stage_details.h"

#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// `words`: the lesson's text so far.
scene::StageDetails details_for(const Recording& run, std::string_view words);

/// Sequence numbers, producer epochs and transaction states. `words`: the text on the screen.
void add_producer_state(Tags& tags, const Cursor& cursor, std::string_view words,
                        std::string_view language);

/// A line for the first record in a wrong partition, and for the first that differs between
/// replicas.
void add_inconsistencies(std::vector<scene::Happening>& lines, const Cursor& cursor,
                         const scene::StageDetails& details, std::string_view language);

}  // namespace brokerscope::sim::lesson
