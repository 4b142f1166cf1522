#pragma once
// The label for a group of lost records.

#include "sim/picture/scene/harm_marks.h"

#include <algorithm>
#include <span>

namespace brokerscope::sim::scene {

/// With acks=0, records can count as delivered although no broker has written them. So can
/// records that a broker mistakes for duplicates.
inline Translatable words_for(std::span<const Ghost> ghosts) {
    const bool any_arrived =
        std::ranges::any_of(ghosts, [](const Ghost& ghost) { return ghost.offset.value >= 0; });
    return any_arrived ? lost_words : msg("never written");
}

}  // namespace brokerscope::sim::scene
