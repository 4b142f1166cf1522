#pragma once
// Virtual time as a line from the story's beginning to the furthest instant at which the cursor has
// been, with what happened as marks, and a row a branch.
//
// The picture ends at the horizon: neither the run's length nor a mark behind it can be seen. Its
// scale is the horizon rounded up to a round number, which says nothing about the run either.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/icons.h"
#include "sim/picture/scene/moment.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

enum class MarkKind : std::uint8_t {
    fault,
    election,
    truncation,
    retry,
    loss,
    alarm,
    edit,       ///< a person's act
    violation,  ///< a check that does not hold, at its witness
    change,     ///< done on purpose, and no fault: a topic is made, a program is closed
    lost_record,
    duplicate,
    out_of_order,
};

struct TimelineMark {
    trace::EventId event = trace::no_event;
    core::Instant time;
    MarkKind kind = MarkKind::fault;
    std::string word;  ///< in the picture's language; empty: the kind's own
    std::size_t branch = 0;
    Icon icon = Icon::none;  ///< in place of the kind's sign
    std::string label = {};  ///< written above it, if there is room
};

/// `action` is a word of the scenario format. A fault without its own icon has no label either.
TimelineMark fault_mark(core::Instant time, std::string_view action, std::string_view target,
                        std::string_view language);
TimelineMark harm_mark(const Harm& harm);
/// Nothing for the forming of a group.
std::optional<TimelineMark> rebalance_mark(const trace::GroupRebalancing& start, core::Instant time,
                                           std::string_view language);

/// Whether an action is an operator's work, and no fault.
bool is_on_purpose(std::string_view action);
/// What an event of the trace is on a timeline; nothing for most.
std::optional<MarkKind> mark_of(const trace::Event& event, const trace::NameTable& names);
std::string_view word_of(MarkKind kind, std::string_view language);

struct TimelineBranch {
    std::string name;
    std::optional<std::size_t> parent;  ///< before it in the list; none: the first
    core::Instant from;                 ///< where it leaves its parent
    core::Instant reached;              ///< how far it has been seen
};

struct TimelineState {
    core::Instant start;    ///< of the story
    core::Instant horizon;  ///< furthest cursor; marks behind it are left out
    core::Instant cursor;
    std::vector<TimelineMark> marks;
    std::vector<TimelineBranch> branches;  ///< empty: one without a name
    std::size_t current = 0;
    core::Instant end = {};  ///< of the line, if that is not to follow the horizon
    std::string clock = {};  ///< empty: the cursor's `clock_text`
};

/// Entities: `time` (the ground; pressing it seeks), `event:ID` (a mark), `branch:N` (a row's
/// name).
DrawList timeline(const TimelineState& state, const Look& look);

/// The instant at `across` (0 to 1) of the entity `time`, between the start and the horizon.
core::Instant time_at(const TimelineState& state, double across);

/// Seconds with three digits: `0.700 s`, `12.345 s`; with minutes from an hour on: `61:02.345`.
std::string clock_text(core::Instant time);

}  // namespace brokerscope::sim::scene
