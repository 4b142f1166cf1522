#pragma once
// The one time axis of a run: its faults as bars, its problems as signs, and below them any tracks.
//
// The picture ends at the horizon: neither the run's length nor a mark behind it can be seen. Its
// scale is the horizon rounded up to a round number, which says nothing about the run either.

#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/drawing/icons.h"
#include "sim/picture/scene/moment.h"

#include <cstdint>
#include <optional>
#include <span>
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
    std::string word;                         ///< in the picture's language; empty: the kind's own
    Icon icon = Icon::none;                   ///< in place of the kind's sign
    std::string label = {};                   ///< empty: the kind's word
    std::optional<core::Instant> until = {};  ///< of a fault that lasts, which is drawn as a bar
    std::vector<std::int32_t> faults = {};    ///< the numbers of those that the bar stands for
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

/// A further row on the same axis. It has spans or points.
struct Track {
    struct Span {
        core::Instant from, to;
        std::string label;
        bool is_outage = false;
    };
    struct Point {
        core::Instant time;
        std::int64_t value = 0;
    };
    std::string id;
    std::string name;
    std::vector<Span> spans = {};
    std::vector<Point> points = {};
    bool is_latency = false;  ///< each point stands alone; otherwise it holds until the next
};

struct TimelineState {
    core::Instant start;    ///< of the axis
    core::Instant horizon;  ///< furthest cursor; marks behind it are left out
    core::Instant cursor;
    std::vector<TimelineMark> marks;
    core::Instant end = {};  ///< of the axis, if that is not to follow the horizon
    std::string clock = {};  ///< empty: the cursor's `clock_text`
    std::span<const Track> tracks = {};
    bool may_move_ends = false;  ///< of the bars
};

inline constexpr double track_height = 22;
/// Without its tracks.
inline constexpr double timeline_height = 44;

/// The clock starts at `left`, and the axis ends at `right`. The rest is free for buttons.
/// Entities: `time` (the ground; pressing it seeks), `event:ID` (a mark), `fault-end:N,N…` (the end
/// of a bar), and `mark:track:ID` (a track's name).
DrawList timeline(const TimelineState& state, const Look& look, double left = 0,
                  std::optional<double> right = {});

core::Duration span_of(const TimelineState& state);
std::string end_entity(const TimelineMark& bar);

/// The instant at `across` (0 to 1) of the entity `time`, between the start and the horizon.
core::Instant time_at(const TimelineState& state, double across);

/// Seconds with three digits: `0.700 s`, `12.345 s`; with minutes from an hour on: `61:02.345`.
std::string clock_text(core::Instant time);

}  // namespace brokerscope::sim::scene
