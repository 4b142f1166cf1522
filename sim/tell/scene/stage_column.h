#pragma once
// What stands in a client's box: lines of text and chips, from the top down, as long as there is
// room. Only the stage's own files use it.

#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/stage_parts.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

struct Column {
    StageParts& parts;
    Rect room;
    bool down = false;
    Colour ground;

    bool fits(double height) const { return height <= room.height + 0.01; }
    Rect take(double height);
    /// Where two spaces stand a line that is too long goes on below.
    void text(std::string_view what, TextStyle style);
    /// The first wording that has room; where none has, the last.
    std::string_view fitting(const TextStyle& style,
                             std::initializer_list<std::string_view> wordings) const;
};

/// A record in somebody's hands, or what was done with it.
struct Chip {
    std::string label;
    std::string id;    ///< as an entity; empty: it is none
    std::string name;  ///< of the entity
    std::string state;
    std::int64_t records = 1;  ///< that it stands for
    Brush fill;
    Pen pen;
    bool is_kept = false;  ///< where not all have room, it stays
    std::optional<HarmSign> sign{};
    std::optional<RecordId> record{};
    bool is_named = false;  ///< a lesson speaks of it, so it stays before any other
};

/// Height of a line of chips.
double chip_line(const StageParts& parts);
/// How many lines they need.
std::size_t lines_of(const StageParts& parts, const std::vector<Chip>& chips, double width);
/// In as many lines as `area` has. Of too many those that are kept and the last ones, after the
/// number of records left out: of these, and of the `earlier` ones that are not among them.
void draw_chips(StageParts& parts, Rect area, std::vector<Chip> chips, std::int64_t earlier = 0);

/// A record in a reader's hands, or done with. It can be pointed at as in a log.
Chip chip_of(const StageParts& parts, const ConsumedView& read, core::Offset offset,
             const std::optional<RecordId>& record);
/// What stands on a record; `@7` where it is not known.
std::string label_of(const StageParts& parts, const std::optional<RecordId>& record,
                     core::Offset offset);

/// How full the producer's buffer is, if the scenario limits it or a tenth of it is used.
void fill_buffer(Column& column, const scenario::Client& client, const ProducerView& producer);

/// What a consumer's work did outside the cluster. It stands at the bottom of the box, and other
/// lines make room for it: `effects_height` says how much, of `room`.
double effects_height(const StageParts& parts, const scenario::Client& client, const Rect& room);
void fill_effects(Column& column, const scenario::Client& client);

}  // namespace brokerscope::sim::scene
