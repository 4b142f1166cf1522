#include "sim/pages/slides.h"

#include "sim/picture/export/svg.h"
#include "sim/picture/scene/side_by_side.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::web {

bool is_on_slide(const std::string& entity) {
    constexpr std::array buttons{"play",   "back",      "forward", "start",  "live",
                                 "rewind", "next-mark", "speed",   "slower", "faster"};
    return entity == "time" || entity.starts_with("event:") || entity.starts_with("button:send") ||
           std::ranges::any_of(buttons,
                               [&](const std::string& name) { return entity == "button:" + name; });
}

std::string svg_of(const Frame& frame, const Context& context) {
    scene::DrawList all{.size = slide_size, .ground = context.theme->ground};
    for (const Pane& pane : frame.panes)
        scene::append(all, scene::scaled(pane.list, pane.scale), pane.at);
    return to_svg(all, {.language = context.say.language()});
}

}  // namespace brokerscope::sim::web
