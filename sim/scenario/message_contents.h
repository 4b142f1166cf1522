#pragma once
// Conditions on what a message contains, as opposed to the fields of its event.

#include "sim/scenario/event_match.h"

#include <algorithm>

namespace brokerscope::sim::scenario {

/// Pre: the condition is one on a message.
inline bool is_on_contents(const FieldCondition& condition) {
    return condition.name == "topic" || condition.name == "partition";
}

inline bool looks_into_messages(const EventMatch& match) {
    return match.written_kind.starts_with("message.") &&
           std::ranges::any_of(match.fields, is_on_contents);
}

}  // namespace brokerscope::sim::scenario
