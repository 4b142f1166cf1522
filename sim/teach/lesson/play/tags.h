#pragma once
// The tags below a lesson's picture: what sets a run apart, what was measured in it, and which
// records share a key. All of them are read from the run, never from the lesson's words.

#include "sim/teach/lesson/model/prepared_lesson.h"
#include "sim/tell/scene/stop_notes.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

using Tags = std::vector<scene::NoteTag>;

/// Leaves out a tag that is there already.
void add_tag(Tags& tags, scene::NoteTag tag);

/// The settings of `run` that `other` does not share. Those that `text` names come first.
void add_differences(Tags& tags, const scenario::Scenario& run, const scenario::Scenario& other,
                     std::string_view text);
/// The settings of the run that `text` or the lesson's `practice` names, and how its applications
/// work.
void add_background(Tags& tags, const Lesson& lesson, const scenario::Scenario& run,
                    std::string_view text, std::string_view language);

/// A check, a count or a metric.
scene::NoteTag figure_tag(std::string_view name, std::int64_t value, std::string_view language);
/// Nothing if it has no value at the cursor.
void add_value(Tags& tags, Value value, const Cursor& cursor, std::string_view language);

/// The rows that each database table has after `event`.
void add_tables(Tags& tags, const Recording& run, trace::EventId event, std::string_view language);

/// The records of each key that exist after `event`.
void add_keys(Tags& tags, const scene::RecordKeys& keys, const Recording& run,
              trace::EventId event);

}  // namespace brokerscope::sim::lesson
