#pragma once
// Where in a recorded run an event is that a lesson names.

#include "sim/lessons/model/prepared_lesson.h"

#include <optional>
#include <string>

namespace brokerscope::sim::lesson {

/// The `nth` match since time 0; nothing if there are fewer.
std::optional<Stop> find_event(const scenario::EventMatch& match, std::int64_t nth,
                               const Recording& recording);

/// How many matches there are since time 0, up to and with this event; 0 if it is none.
std::int64_t count_until(const scenario::EventMatch& match, trace::EventId event,
                         const Recording& recording);

/// What a lesson writes to stop behind this event: `until: {record.effect: {node: billing}, nth:
/// 2}`. Nothing can wait for idle traffic: then it is the last event before that something can.
/// Empty: time 0 has not come.
std::string stop_here(const Recording& recording, trace::EventId event);

}  // namespace brokerscope::sim::lesson
