#pragma once
// A frame as JSON for gui/web/painter.ts. It is written 60 times a second, so its draw lists go
// straight to text, and their items are arrays.

#include "sim/pages/page.h"

#include <string>

namespace brokerscope::sim::web {

std::string frame_json(const Frame& frame);

/// Compact, and valid UTF-8 even if a string in it is not.
std::string text_of(const Json& json);

}  // namespace brokerscope::sim::web
