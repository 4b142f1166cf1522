#pragma once
// A lesson's text: words, links to the glossary, and values that are taken from the cluster at the
// cursor, so that a caption stays true whatever a person did before.
//
//   Order 3 lies at {leo(orders/0) - 1}; the [[high-watermark]] is {hw(orders/0)}.
//   [[isr|in-sync]] shows "in-sync" and links to the entry `isr`.
//
//   leader(p)           broker-2              isr(p)               broker-1, broker-3
//   hw(p)  leo(p)  epoch(p)                   of the leader's replica
//   hw(n, p)  leo(n, p)  epoch(n, p)          of the replica on a node
//   position(client, p)                       where a consumer reads next
//   committed(group, p)                       where a group goes on after a crash
//   lag(group)                                records committed to the log and not by the group
//   offset(shop/3)                            where the leader's log holds a record first
//   count(name)  count(name, scope)           a count or a check of `expect`, of what has happened
//   figure(device.writes)                     a metric of the whole run, once it is over
// A value may be followed by + or - and a whole number. In what is told of a comparison `right: `
// before it takes it from the run at the right: {count(failed)} here, {right: count(failed)} there.

#include "sim/judge/view/view_timeline.h"
#include "sim/lessons/model/glossary.h"
#include "sim/scenario/read/names.h"
#include "sim/session/recording.h"

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::lesson {

/// A value of the cluster at the cursor.
struct Value {
    enum class Kind : std::uint8_t {
        leader,
        isr,
        hw,
        leo,
        epoch,
        position,
        committed,
        lag,
        offset,
        count,
        figure
    };
    Kind kind = Kind::leader;
    core::TopicPartition partition;  ///< of all but lag, offset, count, figure
    std::string node;                ///< hw, leo, epoch: empty: the leader; position: the client
    std::string group;               ///< committed, lag
    scenario::RecordName record;     ///< offset
    std::string name, scope;         ///< count; figure: its name
    std::int64_t plus = 0;           ///< added to a number
    bool beside = false;             ///< of the second run of a comparison
    friend bool operator==(const Value&, const Value&) = default;
};

/// `leo(orders/0) - 1`, or a whole number. Errors: what is wrong with it.
std::expected<Value, std::string> parse_value(std::string_view text);

/// One piece of a text: plain words, a value, or a link.
struct Piece {
    std::string text;  ///< as shown; empty: the value's, or the term's own name
    std::string term;  ///< id in the glossary; empty: no link
    std::optional<Value> value;
    friend bool operator==(const Piece&, const Piece&) = default;
};
using Caption = std::vector<Piece>;

/// Errors: the first thing that is wrong with it.
std::expected<Caption, std::string> parse_caption(std::string_view text);

/// Where values come from. Nothing later than the cursor is looked at.
struct Cursor {
    const Recording& recording;
    const ClusterView& view;         ///< the cluster at the cursor
    const Cursor* beside = nullptr;  ///< in the second run of a comparison
};

/// A run that stands still behind an event.
struct StandingRun {
    StandingRun(const Recording& recording, trace::EventId event)
        : reader(recording.store()), timeline(reader), cursor{recording, timeline.seek(event)} {}
    StandingRun(const StandingRun&) = delete;
    StandingRun& operator=(const StandingRun&) = delete;

    TraceReader reader;
    ViewTimeline timeline;
    Cursor cursor;
};

/// A number, or nothing where there is none now (no leader, no such record). Pre: neither `leader`
/// nor `isr`.
std::optional<std::int64_t> number_at(const Value& value, const Cursor& cursor);
/// As it is shown; "—" where there is none now.
std::string text_at(const Value& value, const Cursor& cursor, std::string_view language);

/// A stretch of a text as it is shown; `term`: its entry in the glossary, or empty.
struct TextRun {
    std::string text;
    std::string term;
    friend bool operator==(const TextRun&, const TextRun&) = default;
};
using Runs = std::vector<TextRun>;

/// Neighbouring runs differ in their term. `cursor` null: values show as "…".
Runs runs_of(const Caption& caption, const Cursor* cursor, const Glossary& glossary,
             std::string_view language);
/// The same without its links.
std::string plain(const Runs& runs);

}  // namespace brokerscope::sim::lesson
