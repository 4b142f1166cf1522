#pragma once
// The chapters of a story, in one line above its stage.

#include "sim/picture/scene/moment.h"

#include <span>
#include <string>

namespace brokerscope::sim::stage {

struct Chapter {
    std::string id;  ///< of its lesson
    std::string title;
    bool is_current = false;
    bool is_finished = false;
};

inline constexpr double chapter_strip_height = 36;
/// Followed by a chapter's ID, it is the entity of that chapter.
inline constexpr std::string_view chapter_entity = "button:chapter:";

/// Where the titles do not fit, only the current chapter has one.
scene::DrawList chapter_strip(std::span<const Chapter> chapters, const scene::Look& look);

}  // namespace brokerscope::sim::stage
