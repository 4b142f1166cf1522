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

/// Where a challenge's timeline ends while the cursor is before it: shortly after the last event
/// that is more than routine. Nothing if that event is in the second half of the run.
std::optional<core::Instant> end_of_activity(const Recording& recording);

}  // namespace brokerscope::sim
