#pragma once
// The harm that holds at a moment, as pictures need it: where lost records were, and which records
// are out of order.

#include "sim/language/catalog.h"
#include "sim/picture/scene/cards.h"
#include "sim/picture/scene/moment.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

inline constexpr Translatable lost_words = msg("acked, but lost");
inline constexpr Translatable late_words = msg("out of order");

/// An acknowledged record that its partition no longer has.
struct Ghost {
    RecordId record;
    core::Offset offset;  ///< where it was; -1: it never reached a log
    core::Offset before;  ///< the offset at which the log continues without it
};
/// In log order.
std::vector<Ghost> ghosts_of(const Moment& moment, trace::Partition partition);

/// The records that have come to this kind of harm in a partition, sorted.
std::vector<RecordId> harmed(const Moment& moment, trace::Partition partition, Harm::Kind kind);

/// `3` becomes `#3`, so that it cannot be read as an offset. A label with a prefix stays as it is.
std::string numbered(std::string_view label);

/// A record's card with one cut corner, without its label.
void draw_card_shape(Sketch& sketch, Rect rect, Brush fill, Pen pen);
/// The sign on the lower right corner of a card.
void mark_card(Sketch& sketch, Rect card, HarmSign sign, const Theme& theme);

}  // namespace brokerscope::sim::scene
