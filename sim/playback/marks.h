#pragma once
// The events of a recording as marks on its timeline.

#include "sim/session/recording.h"
#include "sim/tell/scene/timeline.h"

#include <optional>
#include <string_view>

namespace brokerscope::sim {

/// Nothing for most events. The mark is on branch 0.
std::optional<scene::TimelineMark> timeline_mark(const trace::Event& event,
                                                 const Recording& recording,
                                                 std::string_view language);

}  // namespace brokerscope::sim
