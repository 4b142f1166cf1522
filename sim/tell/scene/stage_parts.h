#pragma once
// What the parts of the stage share while one picture is made. Only the stage's own files use it.

#include "sim/tell/scene/barriers.h"
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/disk_signs.h"
#include "sim/tell/scene/record_label.h"
#include "sim/tell/scene/sketch.h"
#include "sim/tell/scene/stage.h"
#include "sim/tell/scene/stage_details.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::scene {

inline constexpr Bilingual open_words{"in an open transaction", "所在事务尚未结束"};
inline constexpr Bilingual divergent_words{"differs from the leader", "与 leader 不一致"};
inline constexpr Bilingual stray_words{"sent to another partition", "本是发往别的分区的"};

struct StageParts {
    const Moment& moment;
    const Look& look;
    const StageLayout& layout;
    const RecordLabels labels;
    const Barriers barriers;
    const DiskSigns disks;
    DrawList& list;
    Sketch sketch;
    bool has_synced = false;     ///< a row has a line under what is on its disk
    bool has_damaged = false;    ///< a row has a record that its disk has damaged
    bool has_deleted = false;    ///< a row has the place of a record that is there no more
    bool has_open = false;       ///< a row has a record of an open transaction
    bool has_tombstone = false;  ///< a row has a record without a value
    bool has_divergent = false;  ///< a row has another record than its leader at some offset
    bool has_stray = false;      ///< a row has a record that was sent to another partition
    /// What all rows are laid out for, so that their columns line up.
    struct {
        double height = 0;       ///< of the lowest row, without its offsets
        double label = 0;        ///< the width of the widest record label
        std::size_t places = 0;  ///< of the longest log
    } rows{};

    const StageDetails& details() const;
    const Theme& theme() const { return look.theme; }
    std::string_view say(Bilingual words) const { return words.in(look.language); }
    /// The words, each `{}` replaced by the next value.
    std::string fill(Bilingual words, std::initializer_list<std::string> values) const;
    std::string_view name(trace::Name name) const { return moment.view.names().text(name); }
    const NodeView* node(std::string_view id) const;

    TextStyle style(Colour colour) const { return {.size = layout.text, .colour = colour}; }
    TextStyle small(Colour colour) const { return {.size = layout.small, .colour = colour}; }
    TextStyle bold(TextStyle style) const {
        style.bold = true;
        return style;
    }
    TextStyle centred(TextStyle style) const {
        style.align = Align::centre;
        return style;
    }
    double line() const { return look.theme.line * layout.scale; }

    /// Smaller letters where the text has no room in these; never so small that they are hard to
    /// read.
    TextStyle shrunk(std::string_view text, TextStyle style, double width) const;
    /// Text on a ground that may be hatched: then on a plate of the ground's colour.
    void plate(Rect rect, std::string_view text, const TextStyle& style, bool hatched,
               Colour ground);
    /// A cell with a record's label in it; not an entity. `widest`: the label of its row that needs
    /// most room, so that all have letters of one size.
    void cell(Rect rect, std::string_view label, Brush fill, Pen pen, std::string_view widest = {});
    /// The color of the record's key on its cell, if the picture shows keys.
    void mark_key(Rect cell, const std::optional<RecordId>& record);
    /// A node's card: white, or gray and dashed if it is down. Returns the color of its ground.
    Colour node_card(Rect rect, bool down, bool waits = false);
};

/// How a node's process is, in words: `up`, `down since 0.700 s`. Empty: it has not begun.
std::string state_in_words(const StageParts& parts, const NodeView* node);
/// The same, without the time if there is no room for it.
std::string state_within(const StageParts& parts, const NodeView* node, const TextStyle& style,
                         double width);

/// `, isolated` behind the state of a node that no other reaches, and the frame round it.
std::string isolation_in_words(const StageParts& parts, std::string_view node);
void draw_isolation(StageParts& parts, const StagePlace& place);

/// Is its producer's buffer.memory below Kafka's default?
bool limits_buffer(const scenario::Client& client);

/// Is there no process?
bool is_down(const NodeView* node);

/// Bookkeeping, such as heartbeats and metadata.
bool is_routine(core::ApiKey api);

void draw_links(StageParts& parts);
/// A direct call passes over the brokers. Behind them it would seem to go through them.
void draw_calls(StageParts& parts);
void draw_controllers(StageParts& parts);
void draw_brokers(StageParts& parts);
/// What the offsets below a log take of its row.
double offsets_height(const StageParts& parts);
/// Sets `parts.rows`, except for the height.
void measure_logs(StageParts& parts);
/// `foot`: how much of `rect` is for the offsets.
void draw_replica(StageParts& parts, const ReplicaView& replica, Rect rect, double foot);
/// Its roles as a coordinator, at the left of `room`. Returns the width that they take.
double draw_coordinator(StageParts& parts, const NodeView* node, Rect room);
/// A disc with ≠, for a record that differs from the leader's.
void draw_unequal(StageParts& parts, Point centre, Colour colour);
/// A disc with !, for a record in the wrong partition.
void draw_stray(StageParts& parts, Point centre);
void draw_clients(StageParts& parts);
/// The role above each kind of client, and the frame around a consumer group.
void draw_client_headings(StageParts& parts);
/// How many records were acknowledged, and how many came to harm.
void draw_score(StageParts& parts);
/// Explains the rare signs, and only while they are in the picture.
void draw_legend(StageParts& parts);
void draw_flights(StageParts& parts);
void draw_rings(StageParts& parts);

}  // namespace brokerscope::sim::scene
