#pragma once
// The strip below a picture that shows what a still picture cannot: the event at which the run has
// stopped, what led up to it, and the settings and measurements that go with it.
//
//                  ┌────────^─────────────────────────────┐
//                  │ 0.101 s  broker-1 crashes            │      the callout, below its node
//                  └──────────────────────────────────────┘
//   0.050 s  broker-1 appends #3 …      0.100 s  shop gets …     what led up to it
//   (acks=1)  (acked but lost 1)                                 tags

#include "sim/tell/scene/draw_list.h"
#include "sim/tell/scene/moment.h"
#include "sim/tell/scene/record_keys.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::scene {

struct Happening {
    enum class Kind : std::uint8_t {
        event,
        harm,
        right,  ///< an answer to a question that no run decides
        wrong,
    };
    Kind kind = Kind::event;
    std::string when;
    std::string text;
    std::string node;  ///< where it happened; may be empty
    /// The heaviest is the callout, and the lightest are left out first.
    int weight = 0;
    friend bool operator==(const Happening&, const Happening&) = default;
};

struct NoteTag {
    enum class Kind : std::uint8_t {
        change,   ///< what sets this run apart: a setting or an action
        figure,   ///< a measurement
        harm,     ///< a measurement of harm that is not zero
        key,      ///< the records of one key
        setting,  ///< background; shown only in room that is left over
    };
    Kind kind = Kind::setting;
    std::string name;
    std::string value;    ///< in bold, after the name
    std::size_t key = 0;  ///< of Kind::key
    friend bool operator==(const NoteTag&, const NoteTag&) = default;
};

struct StopNotes {
    std::vector<Happening> happenings;  ///< in the order in which they happened
    std::vector<NoteTag> tags;          ///< the most important first
    RecordKeys keys;                    ///< for `Look::keys` of the picture above
    bool is_brief = false;              ///< the picture tells the story itself, so the strip is low

    /// Null if nothing has happened.
    const Happening* callout() const;
    friend bool operator==(const StopNotes&, const StopNotes&) = default;
};

/// The height of the strip in an area that it shares with its picture. It does not depend on their
/// number, so the picture keeps its size from step to step.
double notes_height(Size area, const Theme& theme, bool is_brief = false);

/// `above`: the picture that the strip is below, of the same width; the callout points at its node
/// there. Entities: `mark:callout`, `mark:happening:N`, `mark:tag:N`.
DrawList stop_notes(const StopNotes& notes, const Look& look, const DrawList* above = nullptr);

}  // namespace brokerscope::sim::scene
