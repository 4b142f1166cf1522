#include "sim/picture/stage/tools.h"

#include "sim/language/speech.h"
#include "sim/picture/stage/marks.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::stage {

std::optional<Tool> tool_named(std::string_view id) {
    const auto found = std::ranges::find(tool_ids, id);
    if (found == tool_ids.end()) return std::nullopt;
    return static_cast<Tool>(found - tool_ids.begin());
}

Translatable title_of(Tool tool) {
    static constexpr Translatable titles[] = {
        msg("Crash"),   msg("Power off"),    msg("Isolate"),       msg("Pause node"),
        msg("Restart"), msg("Drop request"), msg("Drop response"), msg("Other action")};
    static_assert(std::size(titles) == tool_ids.size());
    return titles[std::to_underlying(tool)];
}

Button button_of(Tool tool, std::optional<Tool> chosen, std::string_view language) {
    const std::string title(title_of(tool).in(language));
    return {.id = std::string(tool_ids[std::to_underlying(tool)]),
            .text = title,
            .icon = tool == Tool::other ? Icon::none : static_cast<Icon>(tool),
            .look = chosen == tool ? Button::Look::chosen : Button::Look::plain,
            .name = fmt::format("{} ({})", title, std::to_underlying(tool) + 1)};
}

std::string hint_of(Tool tool, std::string_view language) {
    const Translatable hint =
        tool == Tool::restart ? msg("Click a node to end its fault, or to restart it cleanly.")
        : tool == Tool::other ? msg("Click a target to list its actions. Esc cancels.")
                              : msg("{}: click an outlined node. Esc cancels.");
    return Speech(language)(hint, title_of(tool).in(language));
}

}  // namespace brokerscope::sim::stage
