#pragma once
// What a page becomes in a slide deck.

#include "sim/pages/page.h"

namespace brokerscope::sim::web {

inline constexpr scene::Size slide_size{1120, 560};

/// Is it a control of the transport bar, or a producer's button?
bool is_on_slide(const std::string& entity);
/// All its panes in one picture.
std::string svg_of(const Frame& frame, const Context& context);

}  // namespace brokerscope::sim::web
