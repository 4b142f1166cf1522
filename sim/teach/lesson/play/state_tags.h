#pragma once
// Tags for state that no picture has a place for, such as idle threads or polled records that still
// wait. Each appears only where the text of the stop speaks of it.

#include "sim/teach/lesson/play/tags.h"

#include <string_view>

namespace brokerscope::sim::lesson {

/// `words`: the English text on the screen.
void add_state(Tags& tags, const Cursor& cursor, std::string_view words, std::string_view language);

}  // namespace brokerscope::sim::lesson
